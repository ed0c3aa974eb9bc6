package org.calx.acceptance.thin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Hedging.PriceConversion;
import org.calx.grid.api.Hedging.QuoteBasis;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.cli.ConversionCommands;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeState;
import tools.jackson.databind.JsonNode;

/**
 * A provider lets four nodes for September at the index: converted from futures, standard, guaranteed, and in the lease book. After the
 * rise it reports them as failed, and lets them again at the new index. That gains it nothing.
 */
final class Reletting implements Actor {
    private static final int NODES = 4;
    private static final int GPUS = 8;
    private static final int HOURS = 720;
    private static final int LOT_HOURS = 730;
    private static final BigDecimal CASH = BigDecimal.valueOf(200_000);
    private static final BigDecimal BOND = BigDecimal.valueOf(10_000);
    private static final String SEPTEMBER = "'model': 'H100', 'hours': %d, 'start_s': %d"
            .formatted(HOURS, Instant.parse("2026-09-01T00:00:00Z").getEpochSecond());

    private final ThinVenue venue;
    private final LocalDate stopDate;
    private final Provider provider;
    private final Customer tenant;
    private final Customer successor;
    private final BigDecimal firstPrice;
    private boolean isOver;

    Reletting(ThinVenue venue, LocalDate stopDate) {
        this.venue = venue;
        this.stopDate = stopDate;
        firstPrice = indexPrice();
        tenant = venue.openAccount("tenant");
        successor = venue.openAccount("successor");
        provider = new Provider(venue, "landlord", NODES, firstPrice);
        Stream.of(tenant, successor, provider.customer).forEach(customer -> customer.deposit(CASH));
        provider.customer.allow("grid", BOND);
        provider.customer.api.call("private/grid.set_bond", "'amount': " + BOND);
        assertThat(fleet().get("bond").asDouble()).isPositive();
        convert();
        tenant.allow("grid", CASH);
        provider.report();
        for (String tier : new String[] {"standard", "guaranteed"}) {
            tenant.api.call(
                    "private/grid.rent",
                    "%s, 'gpus': 8, 'request_id': '%s', 'tier': '%2$s'".formatted(SEPTEMBER, tier));
        }
        tenant.api.call("private/grid.buy", SEPTEMBER + ", 'gpus': 8, 'request_id': 'bid', 'price': " + firstPrice);
        awaitLeases(tenant, NODES);
    }

    private JsonNode fleet() {
        venue.awaitDueWork();
        return provider.customer.api.call("private/grid.get_fleet", "");
    }

    private BigDecimal indexPrice() {
        return BigDecimal.valueOf(venue.index()).setScale(2, RoundingMode.HALF_UP);
    }

    private void convert() {
        BigDecimal mark = venue.markTimes(1);
        provider.customer.order(-GPUS, mark);
        tenant.order(GPUS, mark);
        assertThat(tenant.api.call("private/grid.get_convertible_futures", "")).isNotEmpty();
        provider.report();
        venue.runClient(() -> commands(provider.customer)
                .quote(
                        new QuoteBasis(
                                "a",
                                venue.future,
                                OrderSide.SELL,
                                GPUS,
                                BigDecimal.ZERO,
                                GradeClass.C,
                                Optional.empty()),
                        Optional.empty()));
        venue.runClient(
                () -> commands(tenant).convert(new PriceConversion(venue.future, Optional.empty(), Optional.empty())));
    }

    private static ConversionCommands commands(Customer customer) {
        return new ConversionCommands(customer.api, ThinVenue::pause, Provider.TERMINAL);
    }

    private JsonNode awaitLeases(Customer buyer, int count) {
        venue.awaitDueWork();
        JsonNode leases = buyer.api.call("private/grid.get_live_leases", "");
        assertThat(leases.findValuesAsString("state"))
                .filteredOn("reserved"::equals)
                .hasSize(count);
        return leases;
    }

    @Override
    public void onMorning(LocalDate date) {
        if (!isOver) {
            provider.report();
        }
        if (isOver || date.isBefore(stopDate)) {
            return;
        }
        isOver = true;
        BigDecimal before = provider.customer.profit().add(provider.customer.held());
        BigDecimal tenantBefore = tenant.profit().add(tenant.held());
        provider.report(NodeState.FAILED);
        awaitLeases(tenant, NODES)
                .forEach(lease -> tenant.api.call("private/grid.release", "'lease_id': " + lease.get("lease_id")));
        provider.report(NodeState.HEALTHY);
        provider.customer.allow("grid", CASH);
        double rise = indexPrice().subtract(firstPrice).doubleValue();
        int gpuHours = GPUS * ((NODES - 1) * HOURS + LOT_HOURS);
        double tolerance = 2 * ThinVenue.TICK * gpuHours;
        // The market claims rejected damages again once a minute.
        venue.runFor(Duration.ofMinutes(1));
        venue.awaitDueWork();
        assertThat(tenant.held()).as("the tenant has its rent back").isZero();
        assertThat(tenant.profit().subtract(tenantBefore).doubleValue())
                .as("the tenant has the rise")
                .isGreaterThan(rise * gpuHours - tolerance);

        double moreRent = relet() - firstPrice.doubleValue() * gpuHours;
        double damages = before.subtract(provider.customer.profit())
                .subtract(provider.customer.held())
                .doubleValue();
        System.out.printf("reletting earns %.2f more, and costs %.2f%n", moreRent, damages);
        assertThat(moreRent)
                .isGreaterThan(firstPrice.doubleValue() * gpuHours / 3)
                .isCloseTo(damages, within(tolerance));
    }

    /** Returns the rent of the same number of hours. */
    private double relet() {
        // The wait for the damages lasts as long as the market's timeout for a silent node.
        provider.report();
        provider.setPrice(indexPrice());
        assertThat(fleet().get("owed").asDouble()).isZero();
        successor.allow("grid", CASH);
        successor.api.call("private/grid.rent", SEPTEMBER + ", 'request_id': 'a', 'gpus': " + NODES * GPUS);
        return awaitLeases(successor, 1).at("/0/price").asDouble() * GPUS * ((NODES - 1) * HOURS + LOT_HOURS);
    }
}
