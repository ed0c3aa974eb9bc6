package org.calx.operations.venue;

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
import org.agrona.DirectBuffer;
import org.calx.api.client.CommandLog;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.model.PerpetualTerms;
import org.calx.model.RejectReason;
import org.calx.model.VenueLimits;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.MarketSessions;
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
import org.calx.operations.day.HeldExpiry;
import org.calx.operations.day.VenueTime;
import org.calx.operations.duty.DutyTiers;
import org.calx.operations.internal.CalendarTerms;
import org.calx.operations.manual.OperatorClient;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/**
 * A venue with one market that trades from 17:00 to 16:00 in Chicago, and somebody who runs its days. Its time is real time:
 * in winter 17:00 is 23:00 UTC.
 */
final class RunVenue extends ClockedVenue {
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

    final List<String> refused = new ArrayList<>();
    final List<String> alerts = new ArrayList<>();
    Map<String, MarketSessions> sessions = Map.of();
    Map<String, CalendarTerms> terms = Map.of();
    private int epoch;
    private ExchangeClient client;
    private DayRunner runner;

    /** A founded venue; nobody runs it yet. */
    RunVenue(Instant now, LocalDate firstDate) {
        super(now, firstDate);
    }

    RunVenue(Instant now, LocalDate firstDate, VenueLimits limits) {
        super(now, firstDate, limits);
    }

    RunVenue(Instant now, LocalDate firstDate, VenueLimits limits, int protocol) {
        super(now, firstDate, limits, protocol);
    }

    private static TradingHours hours(String opens, String settlement, String closes) {
        return new TradingHours(LocalTime.parse(opens), LocalTime.parse(settlement), LocalTime.parse(closes));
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

    private void startRunner(CommandLog log, VenueCalendar calendar) {
        runner = null;
        client = new SequencedClient(SERVICE, ++epoch, log, exchange.feed(exchange.lastEventSequence()));
        VenueMirror venue = new VenueMirror(Detail.ORDERS);
        OperatorClient.open(client, venue);
        DayPlan plan = new DayPlan(venue, calendar, sessions, new DutyTiers(venue, exchange::feed), DayEnd.NONE)
                .withTerms(terms);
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
            public void onExpiryHeld(HeldExpiry held) {
                alerts.add(held.advice());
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

    @Override
    protected void work() {
        super.work();
        int work = runner == null ? 0 : 1;
        while (work > 0) {
            client.poll();
            work = runner.doWork(nowNs());
        }
    }
}
