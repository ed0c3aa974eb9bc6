package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Lease;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** VAT is no rent. What a buyer was shown as tax reaches neither the index of rents nor the rent that a provider can sell. */
final class NetPriceCheck implements Check {
    private static final String INDEX = "tax-in-index";
    private static final String SOLD_RENT = "tax-in-sold-rent";

    /** A net price may be rounded to a cent. */
    private static final long ROUNDING_MICROS = 10_000;

    /** A lease's price as it was stored, and the part of it that its quote showed as net. */
    private record Price(long grossMicros, long netMicros) {}

    private final World world;
    private final Machines machines;
    private final Map<Long, Price> prices = new TreeMap<>();
    private Call lastQuote;

    NetPriceCheck(World world, Machines machines) {
        this.world = world;
        this.machines = machines;
    }

    @Override
    public void onCall(Call call) {
        if (call.did("private/grid.get_own_quote")) {
            lastQuote = call;
        } else if (call.did("private/grid.rent") && lastQuote != null && lastQuote.customer() == call.customer()) {
            onRented(lastQuote.result(), call.result());
            lastQuote = null;
        }
    }

    private void onRented(JsonNode quote, JsonNode lease) {
        if (Stream.of("provider", "price").allMatch(field -> lease.get(field).equals(quote.get(field)))) {
            BigDecimal net = decimal(quote, "price")
                    .multiply(decimal(quote, "whole_price/net"))
                    .divide(decimal(quote, "total"), MathContext.DECIMAL64);
            prices.putIfAbsent(lease.get("lease_id").asLong(), new Price(micros(lease, "price"), micros(net)));
        }
    }

    @Override
    public void daily() {
        prices.entrySet().removeIf(each -> !hasOnlyPrice(machines.store().leases.get(each.getKey()), each.getValue()));
        prices.forEach(this::checkSellableRent);
        Path file = world.venue().folder().resolve("index/rentals/" + YearMonth.from(world.today()) + ".csv");
        try {
            if (Files.exists(file)) {
                checkIndexInput(Files.readAllLines(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a lease is a provider's own sale, all of whose hours have the quoted price. */
    private boolean hasOnlyPrice(Lease lease, Price price) {
        return lease != null
                && lease.origin == Lease.Origin.RENT
                && lease.pricesMicros.values().stream().allMatch(micros -> micros == price.grossMicros)
                && machines.store().leases.all().noneMatch(part -> part.contractId == lease.id);
    }

    private void checkSellableRent(long leaseId, Price price) {
        Lease lease = machines.store().leases.get(leaseId);
        world.customer(lease.seller)
                .filter(_ -> lease.isLive() && lease.tier != Tier.SPOT)
                .map(provider -> provider.api().attempt("private/grid.get_lease_statement", "'lease_id': %d", leaseId))
                .filter(Call::isOk)
                .ifPresent(call -> compare(
                        SOLD_RENT,
                        "the rent that can be sold of lease " + leaseId,
                        ApiJson.MAPPER
                                .readTree(text(call.result(), "statement"))
                                .findValue("unpaid_micros")
                                .asLong(),
                        Hours.costMicros(
                                price.netMicros + ROUNDING_MICROS, lease.units * (lease.endS - lease.settledS))));
    }

    private void checkIndexInput(List<String> lines) {
        List<String> columns = List.of(lines.getFirst().split(","));
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",");
            long leaseId = Long.parseLong(cells[columns.indexOf("rental")].split("/")[0]);
            if (prices.containsKey(leaseId)) {
                compare(
                        INDEX,
                        "the index's price of lease " + leaseId,
                        micros(new BigDecimal(cells[columns.indexOf("price")])),
                        prices.get(leaseId).netMicros + ROUNDING_MICROS);
            }
        }
    }

    private void compare(String check, String subject, long micros, long maxMicros) {
        world.tally().judged(check);
        if (micros > maxMicros) {
            world.violate(
                    Promise.QUOTE_IS_KEPT,
                    check,
                    "%s is %s, but at most %s without tax".formatted(subject, money(micros), money(maxMicros)));
        }
    }
}
