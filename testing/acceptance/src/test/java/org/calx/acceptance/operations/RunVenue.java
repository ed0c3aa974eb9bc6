package org.calx.acceptance.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.config.DayEndFile;
import org.calx.app.operate.DayEndGates;
import org.calx.cluster.InProcessExchange;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketSpec;
import org.calx.model.PerpetualTerms;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.VenueLimits;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.MonthsAhead;
import org.calx.operations.calendar.OptionStrikes;
import org.calx.operations.calendar.PerpetualListing;
import org.calx.operations.calendar.SpreadMonths;
import org.calx.operations.calendar.TradingHours;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.operations.day.DayEnd;
import org.calx.operations.day.DayListener;
import org.calx.operations.day.DayPlan;
import org.calx.operations.day.DayRunner;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.VenueTime;
import org.calx.operations.duty.DutyTiers;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/**
 * A venue with one market that trades from 17:00 to 16:00 in Chicago, and somebody who runs its days. Its time is real time:
 * in winter 17:00 is 23:00 UTC.
 */
final class RunVenue {
    static final int MARKET = 1;
    static final int PRODUCT = 1;
    static final int PERPETUAL_PRODUCT = 2;
    private static final int POWER_PRODUCT = 3;
    private static final int OPERATOR = 1;
    private static final int SERVICE = 2;
    private static final int SECOND_OPERATOR = 3;
    private static final long STEP_NS = 300_000_000_000L;

    private static final TradingHours HOURS = hours("17:00", "15:45", "16:00");
    static final MarketCalendar COMPUTE = new MarketCalendar(
            ZoneId.of("America/Chicago"),
            HOURS,
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
            Set.of(LocalDate.of(2026, 12, 25), LocalDate.of(2027, 1, 1)),
            Map.of(LocalDate.of(2026, 12, 24), hours("17:00", "12:00", "12:15")),
            Duration.ofMinutes(30));
    static final VenueCalendar CALENDAR = calendar(COMPUTE);

    /** The same market, which begins with an auction and ends with one. */
    static final VenueCalendar WITH_CALLS = calendar(new MarketCalendar(
            COMPUTE.zone(),
            HOURS,
            COMPUTE.days(),
            COMPUTE.holidays(),
            COMPUTE.otherHours(),
            COMPUTE.preparation(),
            Duration.ofMinutes(10),
            Duration.ofMinutes(5)));

    /** The same market, whose neighbouring months have spreads, and December one against its power. */
    static final VenueCalendar WITH_SPREADS = new VenueCalendar(
            Map.of("COMPUTE", COMPUTE),
            Map.of(
                    "H100",
                    new MonthsAhead(
                            COMPUTE,
                            3,
                            730,
                            2_500_000,
                            OptionStrikes.NONE,
                            new SpreadMonths(3, List.of("BASE")),
                            false),
                    "BASE",
                    new MonthsAhead(COMPUTE, 1, 0, 50_000_000)));

    /** The same market, with futures on the rest of the month. */
    static final VenueCalendar WITH_RESTS = new VenueCalendar(
            Map.of("COMPUTE", COMPUTE),
            Map.of("H100", new MonthsAhead(COMPUTE, 1, 730, 2_500_000, OptionStrikes.NONE, SpreadMonths.NONE, true)));

    /** The same market with a perpetual alone. */
    static final VenueCalendar WITH_PERPETUAL = new VenueCalendar(
            Map.of("COMPUTE", COMPUTE),
            Map.of("H100-PERPETUAL", new PerpetualListing(1, new PerpetualTerms(50), 2_500_000)));

    private static VenueCalendar calendar(MarketCalendar market) {
        return new VenueCalendar(Map.of("COMPUTE", market), Map.of("H100", new MonthsAhead(market, 2, 730, 2_500_000)));
    }

    /** What the process of the runner dies of. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    final InProcessExchange exchange = new InProcessExchange(() -> this.nowNs);
    final ExchangeClient operator = exchange.client(OPERATOR, 1);
    final List<String> refused = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private long nowNs;
    private int epoch;
    private ExchangeClient client;
    private DayRunner runner;
    private DayEndFile dayEnd;
    private boolean imageRuns;

    /** A founded venue; nobody runs it yet. */
    RunVenue(Instant now, LocalDate firstDate) {
        nowNs = now.getEpochSecond() * 1_000_000_000L;
        operator.addReader((sequence, timestampNs, last, event) -> note(VenueTime.instant(timestampNs), event));
        done(operator.openVenue(VenueLimits.defaults()));
        for (int next = 2; next <= ProtocolVersion.newest().number(); next++) {
            done(operator.setProtocolVersion(next));
        }
        done(operator.registerSender(SERVICE, SenderRole.SERVICE, 0));
        done(operator.defineMarket(new MarketSpec(MARKET, "COMPUTE", (int) firstDate.toEpochDay())));
        define(PRODUCT, "H100", ProductClass.COMPUTE);
        define(PERPETUAL_PRODUCT, "H100-PERPETUAL", ProductClass.COMPUTE);
        define(POWER_PRODUCT, "BASE", ProductClass.POWER);
    }

    private void define(int productId, String code, ProductClass productClass) {
        String unit = productClass == ProductClass.POWER ? "MWh" : "GPU-hour";
        done(operator.defineProduct(
                new ProductSpec(productId, code, productClass, MARKET, Currency.USD, 10_000, unit)));
        done(operator.setProductParameters(
                new ProductParameters(productId, 0, 0, 0, 50, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
    }

    private static TradingHours hours(String opens, String settlement, String closes) {
        return new TradingHours(LocalTime.parse(opens), LocalTime.parse(settlement), LocalTime.parse(closes));
    }

    /** What steps there were, with venue time; what a state image tells again is none. */
    private void note(Instant at, ExchangeEvent event) {
        switch (event) {
            case ExchangeEvent.ImageBegin _ -> imageRuns = true;
            case ExchangeEvent.ImageEnd _ -> imageRuns = false;
            case ExchangeEvent.MarketPhaseChanged e ->
                note(
                        at,
                        LocalDate.ofEpochDay(e.businessDay()) + " "
                                + e.phase().name().toLowerCase(java.util.Locale.ROOT));
            case ExchangeEvent.InstrumentListed(var instrument) -> note(at, "list " + instrument.symbol());
            case ExchangeEvent.SettlementPriceSet e -> note(at, "settle " + e.instrumentId());
            case ExchangeEvent.MarginCallChanged e -> note(at, "call " + e.accountId());
            case ExchangeEvent.DayStepFinished e -> note(at, e.step() + (e.waived() ? " waived" : " done"));
            case ExchangeEvent.FundingPaid e -> note(at, "fund " + e.instrumentId());
            case ExchangeEvent.InstrumentExpired e -> note(at, "expire " + e.instrumentId());
            default -> {}
        }
    }

    private void note(Instant at, String step) {
        if (!imageRuns) {
            steps.add(at.toString().replace(":00Z", "Z") + " " + step);
        }
    }

    /** All steps so far, such as {@code 2026-12-22T23:00Z 2026-12-23 open}; instruments by their ids. */
    List<String> steps() {
        poll();
        return List.copyOf(steps);
    }

    /** Starts a runner of the day that knows nothing of earlier ones. */
    void startRunner() {
        startRunner(exchange, CALENDAR);
    }

    void startRunner(VenueCalendar calendar) {
        startRunner(exchange, calendar);
    }

    /** The same, which is killed when it sends its command of this number, from 0. @param isCarriedOut whether that arrives */
    void startRunnerThatDies(int atCommand, boolean isCarriedOut) {
        int[] left = {atCommand};
        startRunner(
                new CommandLog() {
                    @Override
                    public boolean offer(DirectBuffer buffer, int offset, int length) {
                        boolean dies = left[0]-- == 0;
                        if (!dies || isCarriedOut) {
                            exchange.offer(buffer, offset, length);
                        }
                        if (dies) {
                            throw new Killed();
                        }
                        return true;
                    }
                },
                CALENDAR);
    }

    /** Runners that are started from now on end each day so, as an operator who may book the bank's entries. */
    void endDaysBy(DayEndFile file) {
        done(operator.registerSender(SECOND_OPERATOR, SenderRole.OPERATOR, 0));
        dayEnd = file;
    }

    /** What the first operator has proposed, ordered by the one who runs the days. */
    void second(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        CompletableFuture<CommandOutcome> sent = command.apply(client);
        work();
        client.poll();
        done(sent);
    }

    private void startRunner(CommandLog log, VenueCalendar calendar) {
        runner = null;
        client = new SequencedClient(
                dayEnd == null ? SERVICE : SECOND_OPERATOR, ++epoch, log, exchange.feed(exchange.lastEventSequence()));
        VenueMirror venue = new VenueMirror(Detail.ORDERS);
        OperatorClient.open(client, venue);
        DayEnd end = dayEnd == null ? DayEnd.NONE : DayEndGates.of(dayEnd, venue, exchange::feed, Runnable::run);
        DayPlan plan = new DayPlan(venue, calendar, new DutyTiers(venue, exchange::feed), end);
        runner = new DayRunner(client, venue, plan, new VenueTime(venue)::now, new DayListener() {
            @Override
            public void onDone(DayStep step, Instant now) {
                // The events tell it.
            }

            @Override
            public void onRefused(DayStep step, RejectReason reason) {
                refused.add(step.name() + ": " + reason);
            }

            @Override
            public void onHeld(DayStep step, String why) {
                refused.add(step.name() + ": " + why);
            }
        });
    }

    /** The runner is gone, and time passes. */
    void stopRunner() {
        runner = null;
    }

    /** Lets time pass, five minutes at a time. */
    void runUntil(String instant) {
        long endNs = Instant.parse(instant).getEpochSecond() * 1_000_000_000L;
        while (nowNs < endNs) {
            work();
            nowNs += STEP_NS;
        }
        work();
    }

    /** Lets some time pass at once. */
    void pass(Duration time) {
        nowNs += time.toNanos();
        work();
    }

    private void work() {
        exchange.poll();
        int work = runner == null ? 0 : 1;
        while (work > 0) {
            client.poll();
            work = runner.doWork(nowNs);
        }
    }

    /** The index of a date, final. */
    void publishFixing(LocalDate date) {
        publishFixing(PRODUCT, date);
    }

    void publishFixing(int productId, LocalDate date) {
        done(operator.publishFixing(new Fixing(productId, (int) date.toEpochDay(), 2_500_000, 5, FixingStatus.FINAL)));
    }

    /** A command of the operator, which must be done. */
    CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        poll();
        assertThat(command.join().reason()).isEqualTo(RejectReason.NONE);
        return command.join();
    }

    private void poll() {
        int work = 1;
        while (work > 0) {
            work = operator.poll();
        }
    }
}
