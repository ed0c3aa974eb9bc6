package org.calx.app.operate;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.app.Ending;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.CalendarFile;
import org.calx.app.config.DayEndFile;
import org.calx.model.RejectReason;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.operations.day.DayEnd;
import org.calx.operations.day.DayListener;
import org.calx.operations.day.DayPlan;
import org.calx.operations.day.DayRunner;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.Liquidator;
import org.calx.operations.day.VenueTime;
import org.calx.operations.duty.DutyTiers;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.Detail;
import org.calx.view.Listings;
import org.calx.view.VenueMirror;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx operate run}: a venue's days, until it is told to end. */
@Command(name = "run", description = "Run a venue's days by its calendar, until it is told to end.")
final class RunDaysCommand implements Callable<Integer> {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Executor BESIDE = work -> Thread.ofPlatform().daemon().start(work);

    @ArgGroup(exclusive = true)
    private VenueOptions given;

    @Option(names = "--calendar", required = true, paramLabel = "FILE", description = "The venue's calendar.")
    private Path file;

    @Option(
            names = "--day-end",
            paramLabel = "FILE",
            description = "What follows variation: calls, collateral, default fund, statements, reconciliation.")
    private Path dayEndFile;

    @Option(
            names = "--liquidate-after",
            paramLabel = "MINUTES",
            description =
                    "Liquidate accounts whose equity has not covered their margin for so long, or that have missed"
                            + " a margin call (default: never).")
    private Integer liquidateAfterMinutes;

    @Override
    public Integer call() {
        VenueCalendar calendar = CalendarFile.read(file);
        DayEndFile dayEnd = dayEndFile == null ? null : dayEnd(calendar);
        CountDownLatch stop = new CountDownLatch(1);
        Ending ending = Ending.on(stop::countDown);
        try (VenueConnection connection =
                VenueConnection.open(VenueOptions.orStandard(given).operator(), Detail.ORDERS)) {
            OperatorClient operator = connection.operator();
            VenueMirror venue = operator.venue();
            check(calendar, venue.listings());
            DayEnd end = dayEnd == null
                    ? DayEnd.NONE
                    : DayEndGates.of(dayEnd, ClearingOptions.checked(operator).venue(), connection::recording, BESIDE);
            DayPlan plan = new DayPlan(venue, calendar, new DutyTiers(venue, connection::recording), end);
            DayRunner runner = new DayRunner(operator.client(), venue, plan, new VenueTime(venue)::now, new Printer());
            Liquidator liquidator = liquidateAfterMinutes == null
                    ? null
                    : new Liquidator(
                            operator.client(),
                            venue,
                            TimeUnit.MINUTES.toNanos(liquidateAfterMinutes),
                            account ->
                                    System.out.println("liquidates account " + account.accountId + " " + account.name));
            System.out.println("runs the days of "
                    + String.join(", ", new TreeSet<>(calendar.markets().keySet())));
            while (stop.getCount() > 0) {
                int steps = liquidator == null ? 0 : liquidator.doWork(System.nanoTime());
                if (operator.client().poll() + runner.doWork(System.nanoTime()) + steps == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
            return ExitCode.OK;
        } finally {
            ending.close();
        }
    }

    private DayEndFile dayEnd(VenueCalendar calendar) {
        DayEndFile dayEnd = DayEndFile.read(dayEndFile);
        if (!calendar.markets().containsKey(dayEnd.market())) {
            throw new UserError(ExitCode.NOT_FOUND, dayEndFile + ": " + file + " has no market " + dayEnd.market());
        }
        return dayEnd;
    }

    private void check(VenueCalendar calendar, Listings listings) {
        check(
                "market",
                calendar.markets().keySet(),
                listings.markets().stream().map(market -> market.spec.code()).toList());
        check(
                "product",
                calendar.products().keySet(),
                listings.products().stream().map(product -> product.spec.code()).toList());
    }

    private void check(String kind, Set<String> named, Collection<String> known) {
        List<String> unknown =
                named.stream().filter(code -> !known.contains(code)).sorted().toList();
        if (!unknown.isEmpty()) {
            throw new UserError(
                    ExitCode.NOT_FOUND,
                    file + ": the venue has no " + kind + " " + unknown.getFirst() + "; it has "
                            + String.join(", ", known));
        }
    }

    /** Done steps are the output; what was refused is told beside it. */
    private static final class Printer implements DayListener {
        @Override
        public void onDone(DayStep step, Instant now) {
            System.out.println(now.truncatedTo(ChronoUnit.SECONDS) + " " + step.name());
        }

        @Override
        public void onRefused(DayStep step, RejectReason reason) {
            System.err.println("calx: " + step.name() + " is refused and will be tried again: " + reason.text());
        }

        @Override
        public void onHeld(DayStep step, String why) {
            System.err.println("calx: " + step.name() + " is held and will be tried again: " + why);
        }
    }
}
