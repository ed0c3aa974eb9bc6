package org.calx.acceptance.thin;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import tools.jackson.databind.JsonNode;

/** A venue as {@code calx init} writes it, with every service. Its operator moves the rehearsal's clock and sets no price. */
final class ThinVenue implements AutoCloseable {
    static final BigDecimal HOURS_PER_LOT = BigDecimal.valueOf(730);
    static final double TICK = 0.01;

    private static final LocalDate FIRST_DATE = LocalDate.of(2026, 8, 5);
    private static final int MAKER_CAPITAL = 1_000_000;
    private static final int MAKER_ACCOUNT_ID = 1000;
    private static final int FINAL_PRICE_DIGITS = 4;

    /** The hedged month's future. */
    final String future;

    final Operator operator;

    private final InProcessVenue venue;
    private final Client compliance;
    private final boolean hasMaker;
    private final List<LocalDate> fixingDates;
    private final List<Customer> customers = new ArrayList<>();
    private final NavigableMap<LocalDate, BigDecimal> fixings = new TreeMap<>();
    private long timeS;

    /** Creates the venue and opens its first session. */
    ThinVenue(Path temp, Plan plan, JumpingPrices prices) throws IOException {
        YearMonth month = plan.month();
        hasMaker = plan.hasMaker();
        fixingDates = businessDates(month.atDay(1), month.atEndOfMonth());
        future = "H100-"
                + fixingDates
                        .getLast()
                        .format(DateTimeFormatter.ofPattern("dMMMyy", Locale.US))
                        .toUpperCase(Locale.ROOT);
        Path folder = temp.resolve("venue");
        Path file = Files.writeString(temp.resolve("prices.csv"), prices.csv());
        List<Object> init = new ArrayList<>(List.of("init", folder, "--http", 0, "--prices", file));
        init.addAll(List.of("--start", FIRST_DATE + "T09:00:00Z"));
        if (plan.hasMaker()) {
            init.addAll(List.of("--maker", MAKER_CAPITAL));
        }
        Calx.output(init.toArray());
        venue = InProcessVenue.open(folder);
        operator = new Operator(folder);
        compliance = new Client(operator, venue.url(), 0, "compliance");
        compliance.await("public/get_instruments", "'currency': 'H100', 'kind': 'future'", all -> all.toString()
                .contains(future));
        awaitOpen(FIRST_DATE);
        awaitFixing(FIRST_DATE.minusDays(1));
        awaitMark();
    }

    private static List<LocalDate> businessDates(LocalDate first, LocalDate last) {
        return first.datesUntil(last.plusDays(1))
                .filter(date -> date.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0)
                .toList();
    }

    /** Runs every business date until the hedged month has expired, or an actor ends the run. */
    void run(List<Actor> actors) {
        for (LocalDate date : businessDates(FIRST_DATE, fixingDates.getLast())) {
            open(date);
            actors.forEach(actor -> actor.onMorning(date));
            fix(date);
            actors.forEach(actor -> actor.onClosing(date));
            settle(date);
            actors.forEach(actor -> actor.onSettled(date));
            if (actors.stream().anyMatch(Actor::endsRun)) {
                return;
            }
        }
        // The last fixing becomes final a day later.
        LocalDate after = fixingDates.getLast().plusDays(1);
        LocalDate next = businessDates(after, after.plusWeeks(1)).getFirst();
        open(next);
        fix(next);
        settle(next);
        compliance.await(
                "public/get_last_settlements_by_instrument",
                instrument() + ", 'type': 'delivery'",
                page -> !page.get("settlements").isEmpty());
        actors.forEach(actor -> actor.onExpired(expectedMean()));
    }

    private void open(LocalDate date) {
        setTime(date, "10:00");
        awaitOpen(date);
    }

    private void awaitOpen(LocalDate date) {
        compliance.await(
                "public/calx.get_venue",
                "",
                now -> "open".equals(now.at("/phases/COMPUTE").asString())
                        && date.toString()
                                .equals(now.at("/business_dates/COMPUTE").asString()));
    }

    private void fix(LocalDate date) {
        setTime(date, "20:50");
        awaitFixing(date);
    }

    private void awaitFixing(LocalDate date) {
        compliance.await("public/calx.get_index_history", "'index_name': 'H100', 'count': 5", history -> {
            history.forEach(fixing -> fixings.put(
                    LocalDate.parse(fixing.get("date").asString()),
                    fixing.get("price").decimalValue()));
            return fixings.containsKey(date);
        });
    }

    private void settle(LocalDate date) {
        setTime(date, "21:05");
        Path statement = venue.folder().resolve("statements/" + date + "/1.csv");
        Poll.slowlyUntil("the statements of " + date, () -> Files.exists(statement));
        catchUp();
    }

    /** Waits until the mark has followed the latest fixing, which the publisher learns after the gateway may have shown it. */
    void awaitMark() {
        double mean = expectedMean().doubleValue();
        compliance.await(
                "public/ticker",
                instrument(),
                ticker -> Math.abs(ticker.at("/mark_evidence/reference_price").asDouble(0) - mean) < TICK);
    }

    /** Waits until the gateway shows all that has happened: it answers a cancel only once it has seen that in the log. */
    void catchUp() {
        customers.getFirst().api.call("private/cancel_by_label", "'label': 'unused'");
    }

    void setTime(LocalDate date, String time) {
        Instant instant = Instant.parse(date + "T" + time + ":00Z");
        operator.run("clock", "--set", instant, "--hold");
        timeS = instant.getEpochSecond();
    }

    /** Where the clock was last set, in seconds since 1970; 0 before that. */
    long timeS() {
        return timeS;
    }

    String url() {
        return venue.url();
    }

    /** The latest fixing, in dollars. */
    double index() {
        return fixings.lastEntry().getValue().doubleValue();
    }

    Customer openAccount(String name) {
        return openAccount(name, "read,trade");
    }

    Customer openAccount(String name, String scopes) {
        operator.run("account", "open", "--name", name);
        int accountId = customers.size() + 1;
        customers.add(new Customer(this, name, accountId, new Client(operator, venue.url(), accountId, scopes)));
        return customers.getLast();
    }

    List<Customer> customers() {
        return customers;
    }

    /** In dollars; zero on a venue without a house maker. */
    BigDecimal makerEquity() {
        if (!hasMaker) {
            return BigDecimal.ZERO;
        }
        try (Client maker = new Client(operator, venue.url(), MAKER_ACCOUNT_ID, "read")) {
            return new Customer(this, "maker", MAKER_ACCOUNT_ID, maker).money("equity");
        }
    }

    void declareRelated(Customer one, Customer other) {
        compliance.call(
                "private/supervision.set_control_group",
                "'account_id': %d, 'with_account_id': %d".formatted(one.accountId, other.accountId));
    }

    /** The published fixings so far, in dollars. */
    NavigableMap<LocalDate, BigDecimal> fixings() {
        return fixings;
    }

    /** The month's mean fixing if the index stays where it is. */
    BigDecimal expectedMean() {
        return meanAfterJump(1);
    }

    /** The month's mean fixing if all further fixings are this multiple of the last one. */
    BigDecimal meanAfterJump(double factor) {
        BigDecimal further = fixings.lastEntry().getValue().multiply(BigDecimal.valueOf(factor));
        return fixingDates.stream()
                .map(date -> fixings.getOrDefault(date, further))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .divide(BigDecimal.valueOf(fixingDates.size()), FINAL_PRICE_DIGITS, RoundingMode.HALF_UP);
    }

    JsonNode ticker() {
        return compliance.call("public/ticker", instrument());
    }

    /** A multiple of the mark, in whole ticks. */
    BigDecimal markTimes(double factor) {
        return BigDecimal.valueOf(ticker().get("mark_price").asDouble() * factor)
                .setScale(2, RoundingMode.HALF_UP);
    }

    /** The future as a parameter. */
    String instrument() {
        return "'instrument_name': '" + future + "'";
    }

    Calx.Result status() {
        return Calx.run("status", venue.folder());
    }

    @Override
    public void close() {
        customers.forEach(customer -> customer.api.close());
        compliance.close();
        venue.close();
    }
}
