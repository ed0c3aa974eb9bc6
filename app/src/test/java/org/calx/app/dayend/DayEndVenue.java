package org.calx.app.dayend;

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
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.config.DayEndFile;
import org.calx.app.operate.DayEndGates;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.operations.calendar.MonthsAhead;
import org.calx.operations.calendar.TradingHours;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.operations.day.DayEnd;
import org.calx.operations.day.DayListener;
import org.calx.operations.day.DayPlan;
import org.calx.operations.day.DayRunner;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.EventHold;
import org.calx.operations.day.VenueTime;
import org.calx.operations.duty.DutyTiers;
import org.calx.operations.manual.OperatorClient;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** A venue that trades from 17:00 to 16:00 in Chicago, whose day runner ends each day by a day-end file. */
final class DayEndVenue extends ClockedVenue implements DayListener {
    private static final int SECOND_OPERATOR = 3;
    private static final MarketCalendar COMPUTE = new MarketCalendar(
            ZoneId.of("America/Chicago"),
            new TradingHours(LocalTime.of(17, 0), LocalTime.of(15, 45), LocalTime.of(16, 0)),
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
            Set.of(LocalDate.of(2026, 12, 25), LocalDate.of(2027, 1, 1)),
            Map.of(
                    LocalDate.of(2026, 12, 24),
                    new TradingHours(LocalTime.of(17, 0), LocalTime.of(12, 0), LocalTime.of(12, 15))),
            Duration.ofMinutes(30));
    private static final VenueCalendar CALENDAR =
            new VenueCalendar(Map.of("COMPUTE", COMPUTE), Map.of("H100", new MonthsAhead(COMPUTE, 2, 730, 2_500_000)));

    final List<String> refused = new ArrayList<>();
    private int epoch;
    private ExchangeClient client;
    private DayRunner runner;
    private DayEndFile dayEnd;
    private EventHold hold;
    private boolean prunes;

    /** The last event that runners can no longer read. */
    long prunedThrough;

    DayEndVenue(Instant now, LocalDate firstDate) {
        super(now, firstDate);
    }

    /** Runners started from now on follow this file, as a second operator who may book the bank's entries. */
    void endDaysBy(DayEndFile file) {
        done(operator.registerSender(SECOND_OPERATOR, SenderRole.OPERATOR, 0));
        dayEnd = file;
    }

    /** Runners started from now on hold the events that they need, and all others are pruned at once. */
    void pruneTightly() {
        prunes = true;
        operator.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.EventsRetained retained) {
                prunedThrough = Math.max(prunedThrough, retained.afterSequence());
            }
        });
    }

    private EventFeed kept(long afterSequence) {
        return exchange.feed(Math.max(afterSequence, prunedThrough));
    }

    /** Approves, as the runner's operator, what the first operator has proposed. */
    void second(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        CompletableFuture<CommandOutcome> sent = command.apply(client);
        work();
        client.poll();
        done(sent);
    }

    /** Starts a day runner that knows nothing of earlier ones. */
    void startRunner() {
        int sender = dayEnd == null ? SERVICE : SECOND_OPERATOR;
        client = new SequencedClient(sender, ++epoch, exchange, exchange.feed(exchange.lastEventSequence()));
        VenueMirror venue = new VenueMirror(Detail.ORDERS);
        OperatorClient.open(client, venue);
        DayEnd end = dayEnd == null ? DayEnd.NONE : DayEndGates.of(dayEnd, venue, this::kept, Runnable::run);
        DayPlan plan = new DayPlan(venue, CALENDAR, new DutyTiers(venue, this::kept), end);
        hold = prunes ? EventHold.start(client, venue, end) : null;
        runner = new DayRunner(client, venue, plan, new VenueTime(venue)::now, this);
    }

    @Override
    protected void work() {
        super.work();
        int work = runner == null ? 0 : 1;
        while (work > 0) {
            client.poll();
            work = (hold == null ? 0 : hold.doWork(nowNs())) + runner.doWork(nowNs());
        }
    }

    @Override
    public void onDone(DayStep step, Instant now) {
        // Finished steps are read from the events.
    }

    @Override
    public void onRefused(DayStep step, RejectReason reason) {
        refused.add(step.name() + ": " + reason);
    }

    @Override
    public void onHeld(DayStep step, String why) {
        refused.add(step.name() + ": " + why);
    }
}
