package org.calx.app.internal;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.app.internal.RehearsalVenue.Customer;
import org.calx.finance.api.Common.Act;
import org.calx.finance.api.Common.ActWith;
import org.calx.finance.api.Lending.Consequence;
import org.calx.finance.api.Lending.Covenant;
import org.calx.finance.api.Lending.LoanTerms;
import org.calx.finance.api.Lending.Ratio;
import org.calx.finance.api.Lending.RequestLoan;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.state.Digests;
import org.calx.model.InstrumentNames;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.venue.Preset;
import tools.jackson.databind.JsonNode;

/**
 * Simulated customers on a preset's venue, who use the public API alone. A dealer quotes a GPU month and a power month, a buyer trades both
 * each day and rents machines once, and a provider borrows against its machines and hedges the loan.
 */
final class Rehearsal {
    private static final int GPUS = 8;
    private static final int LEASE_HOURS = 2;
    private static final int HEDGE_LOTS = 2;
    private static final int QUOTE_LOTS = 20;
    private static final int LOAN_HOURS_OF_RENT = 2_000;
    private static final BigDecimal HALF_SPREAD = new BigDecimal("0.01");
    private static final Duration AFTER_OPEN = Duration.ofMinutes(5);
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    /** After the index has printed. */
    private static final LocalTime EVENING = LocalTime.of(20, 10);

    private final RehearsalVenue venue;
    private final Preset preset;
    private final MarketCalendar calendar;
    private final Consumer<String> out;
    private final String model;
    private final String power;
    private final Customer dealer;
    private final Customer buyer;
    private final Customer provider;
    private final SimulatedCluster cluster;
    private final BigDecimal rent;

    /** Opens the accounts, and joins the provider's simulated machines. */
    Rehearsal(RehearsalVenue venue, Preset preset, MarketCalendar calendar, Consumer<String> out) {
        this.venue = venue;
        this.preset = preset;
        this.calendar = calendar;
        this.out = out;
        model = preset.models().getFirst();
        power = preset.powerZone().baseIndex();
        rent = BigDecimal.valueOf(preset.typicalMicros(false), 6).stripTrailingZeros();
        dealer = venue.open("simulated-dealer", preset.currency());
        buyer = venue.open("simulated-buyer", preset.currency());
        provider = venue.open("simulated-provider", preset.currency());
        cluster = new SimulatedCluster(new AgentClient(provider.rpc()), Digests.hex(provider.secret()));
        cluster.join(
                venue.insist(provider, "private/grid.create_join_token", Map.of())
                        .get("token")
                        .asString(),
                "simulated",
                preset.region());
        cluster.offer(2, GradeClass.A, BigDecimal.ONE, new Price(model, rent, false, Optional.empty(), 0));
    }

    /** Runs the business dates from one day to another, and opens the session of the next. */
    void run(LocalDate first, LocalDate last, Duration dayLength) {
        LocalDate opening = calendar.next(first.minusDays(1));
        LocalDate date = opening;
        for (; !date.isAfter(last); date = calendar.next(date)) {
            for (String month : open(date)) {
                order(buyer, date.getDayOfMonth() % 2 == 0 ? "buy" : "sell", month, 1);
            }
            if (date.equals(opening)) {
                borrow(date);
                lease(date);
            }
            idle(dayLength);
            venue.advanceTo(date.atTime(EVENING).atZone(calendar.zone()).toInstant());
            out.accept("%s  %s %s (generated)  %s %s %s"
                    .formatted(
                            date,
                            model,
                            fixing(model, date),
                            power,
                            fixing(power, date),
                            preset.powerZone().currency()));
        }
        open(date);
        invoice(YearMonth.from(opening));
        covenants();
    }

    /** Lets the machines report for a while. */
    void idle(Duration time) {
        for (Duration left = time; left.isPositive(); left = left.minus(HEARTBEAT)) {
            tick();
            venue.pause(left.compareTo(HEARTBEAT) < 0 ? left : HEARTBEAT);
        }
    }

    private void tick() {
        try {
            cluster.tick();
        } catch (RpcException e) {
            if (!e.isTransient()) {
                throw e;
            }
        }
    }

    /** Opens a date's session with new quotes. @return the months that are quoted */
    private List<String> open(LocalDate date) {
        venue.advanceTo(date.atTime(calendar.hours().opens())
                .plus(AFTER_OPEN)
                .atZone(calendar.zone())
                .toInstant());
        venue.insist(dealer, "private/cancel_all", Map.of());
        List<String> months = List.of(nextMonth(model, date), nextMonth(power, date));
        for (String month : months) {
            for (String side : List.of("buy", "sell")) {
                venue.await("a quote in " + month, () -> {
                    BigDecimal mark = dealer.call("public/ticker", Map.of("instrument_name", month))
                            .path("mark_price")
                            .decimalValue(BigDecimal.ZERO);
                    BigDecimal price = mark.setScale(2, RoundingMode.HALF_UP)
                            .add("buy".equals(side) ? HALF_SPREAD.negate() : HALF_SPREAD);
                    return Optional.of(dealer.call(
                            "private/" + side, Map.of("instrument_name", month, "amount", QUOTE_LOTS, "price", price)));
                });
            }
        }
        return months;
    }

    /** The product's future on the month after a date's. */
    private String nextMonth(String product, LocalDate date) {
        return InstrumentNames.monthFuture(
                product, calendar.lastOf(YearMonth.from(date).plusMonths(1)));
    }

    private void order(Customer customer, String side, String month, int lots) {
        venue.await("a trade in " + month, () -> Optional.of(customer.call(
                        "private/" + side, Map.of("instrument_name", month, "amount", lots, "type", "market")))
                .filter(result -> !result.get("trades").isEmpty()));
    }

    private String fixing(String product, LocalDate date) {
        return venue.await("the fixing of " + product + " on " + date, () -> dealer.call(
                        "public/calx.get_index_history", Map.of("index_name", product, "count", 5))
                .valueStream()
                .filter(row -> row.get("date").asString().equals(date.toString()))
                .map(row -> row.get("price").decimalValue().stripTrailingZeros().toPlainString())
                .findFirst());
    }

    /** The hedge is in a month that outlasts the rehearsal. */
    private void borrow(LocalDate date) {
        order(provider, "sell", nextMonth(model, date), HEDGE_LOTS);
        BigDecimal amount = rent.multiply(BigDecimal.valueOf((long) GPUS * LOAN_HOURS_OF_RENT))
                .setScale(0, RoundingMode.UP);
        JsonNode info = venue.insist(dealer, "public/finance.get_info", Map.of());
        for (Customer party : List.of(dealer, provider)) {
            party.call(
                    "private/calx.set_allowance",
                    Map.of(
                            "agent_id",
                            info.get("agent_id"),
                            "currency",
                            preset.currency().name(),
                            "amount",
                            amount));
        }
        tick();
        venue.insist(
                provider,
                "private/finance.register_titles",
                venue.insist(provider, "private/grid.get_title_statement", Map.of()));
        LoanTerms terms = new LoanTerms(
                model,
                GPUS,
                amount,
                new BigDecimal("0.06"),
                36,
                rent.movePointLeft(1),
                48,
                90,
                0,
                BigDecimal.ZERO,
                30,
                HEDGE_LOTS,
                BigDecimal.ZERO,
                List.of(
                        new Covenant(Ratio.HEDGE, BigDecimal.ONE, 1, 0, 10, Consequence.DEFAULT),
                        new Covenant(Ratio.LTV, new BigDecimal("0.8"), 1, 0, 10, Consequence.DEFAULT)));
        long id = venue.insist(
                        provider, "private/finance.request_loan", new RequestLoan("loan", terms, Optional.empty()))
                .get("id")
                .asLong();
        venue.insist(dealer, "private/finance.fund_loan", new Act("fund", id));
        venue.insist(provider, "private/finance.draw", new ActWith("draw", id, amount));
        out.accept("%s  the provider borrows %s %s against %d %s, and is short %d lots of %s"
                .formatted(date, amount, preset.currency(), GPUS, model, HEDGE_LOTS, nextMonth(model, date)));
    }

    private void lease(LocalDate date) {
        BuyerClient client = new BuyerClient(buyer.rpc(), () -> idle(HEARTBEAT.dividedBy(4)));
        Demand demand = Demand.of(model, GPUS, BigDecimal.valueOf(LEASE_HOURS), Tier.STANDARD);
        LeaseView lease =
                client.rent(demand, venue.await("machines on offer", () -> Optional.of(client.quote(demand))));
        venue.await("the lease to start", () -> {
            tick();
            return cluster.plan().leases().stream().findFirst();
        });
        venue.advanceTo(Instant.ofEpochSecond(lease.endS()).plus(AFTER_OPEN));
        client.await(lease, running -> running.usedS() > 0);
        out.accept("%s  the buyer rents %d %s for %d hours at %s %s"
                .formatted(date, GPUS, model, LEASE_HOURS, rent.toPlainString(), preset.currency()));
    }

    private void invoice(YearMonth month) {
        if (preset.hasVat()) {
            JsonNode invoice = venue.await("the lease's bill", () -> Optional.of(buyer.call(
                            "private/grid.get_invoice",
                            Map.of("month", month.toString(), "buyer", Map.of("name", "Simulated buyer"))))
                    .filter(found -> !found.get("lines").isEmpty()));
            out.accept("Invoice %s: %.2f + VAT %.2f = %.2f %s"
                    .formatted(
                            invoice.get("reference").asString(),
                            invoice.get("net").decimalValue(),
                            invoice.get("tax").decimalValue(),
                            invoice.get("gross").decimalValue(),
                            preset.currency()));
        }
    }

    private void covenants() {
        for (JsonNode test :
                provider.call("private/finance.get_loans", Map.of()).at("/0/covenants")) {
            out.accept("Covenant %s: %s, at %s against a limit of %s"
                    .formatted(
                            test.at("/covenant/ratio").asString(),
                            test.get("state").asString(),
                            test.path("value").asString("none"),
                            test.at("/covenant/limit").asString()));
        }
    }
}
