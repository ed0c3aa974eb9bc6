package org.calx.lab.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.calx.api.client.ExchangeClient;
import org.calx.lab.internal.clock.ClockSetter;
import org.calx.lab.internal.tour.Stage;
import org.calx.model.MarketPhase;
import org.calx.operations.day.DaySteps;
import org.calx.operations.day.VenueTime;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * The demo's time, which it sets the venue's clock to: 24 hours pass in the length of a demo day, weekends are left out, and
 * while a market is halted, or somebody has asked for a pause, the clock stands. It never goes back while the demo runs.
 *
 * <p>A date ends when all is settled for it, however long that takes: until then it is the end of its day, and the clock stands.
 *
 * <p>Skips and scenes move a stopped clock in steps, because on a busy machine a running one would pass the hours that they wait for.
 */
final class DemoClock {
    private static final long VENUE_DAY_NS = Duration.ofDays(1).toNanos();
    /** Real length of a day that is skipped, and of the one on which a month expires. */
    private static final long SKIPPED_DAY_NS = 250_000_000;

    /** Between the index's print and the close. */
    private static final long FIXED_BY_NS = Duration.ofHours(21).toNanos();

    /** Real length of a day while a scene of the tour waits for time to pass. */
    private static final long SCENE_DAY_NS = Duration.ofSeconds(5).toNanos();

    /** Real length of a day while a scene waits for the end of an auction. */
    private static final long AUCTION_DAY_NS = Duration.ofSeconds(10).toNanos();

    /** The real time that one step of a skip or a scene stands for. */
    private static final long STEP_NS = Duration.ofMillis(500).toNanos();

    private static final long MAX_SCENE_NS = Duration.ofMinutes(10).toNanos();
    private static final long EVE_NS = Duration.ofSeconds(1).toNanos();
    private static final long LAST_DAY_NS = DemoConfig.MIN_DAY_NS;

    private final VenueMirror venue;
    private final DemoPace pace;
    private final VenueTime time;
    private final DaySteps steps;
    private final Predicate<LocalDate> hasBegun;
    private final ClockSetter setter;
    private LocalDate date;
    private LocalDate skipsTo;
    private long steppedNanoTime;
    private boolean isWaiting;
    private boolean hasRun;
    private BooleanSupplier isIndexed = () -> true;
    private Predicate<LocalDate> isFixed = _ -> true;
    private boolean isOnEve;
    private boolean skipsUntilExpired;

    /**
     * Creates a clock that has not been set.
     *
     * @param isHosted whether it belongs to a whole venue, and not to a bare exchange
     * @param hasBegun the clock stands at the start of the demo and of each date until this holds
     */
    DemoClock(
            ExchangeClient operator,
            VenueMirror venue,
            DemoPace pace,
            boolean isHosted,
            Predicate<LocalDate> hasBegun) {
        this.hasBegun = hasBegun;
        this.venue = venue;
        this.pace = pace;
        time = new VenueTime(venue);
        setter = new ClockSetter(operator, time, isHosted);
        steps = new DaySteps(venue);
    }

    /** The date that the clock is at, which the markets follow; null before it is set for the first time. */
    LocalDate date() {
        return date;
    }

    /** Whether its first date has begun. */
    boolean hasRun() {
        return hasRun;
    }

    /**
     * Allows for a venue's own index. A skip goes on until the month has expired, since its last fixing is final only a day later.
     *
     * @param hasFixings a new venue waits for it just before its first date, because only products with a price are listed at the opening
     * @param hasFixingsOf the close of a date waits for it, unless the date is skipped
     */
    void followIndex(BooleanSupplier hasFixings, Predicate<LocalDate> hasFixingsOf) {
        isFixed = hasFixingsOf;
        isIndexed = hasFixings;
        skipsUntilExpired = true;
    }

    /** Venue time, no later than the end of {@link #date}. */
    Instant now(long nanoTime) {
        return VenueTime.instant(Math.min(setter.venueNs(nanoTime), endNs(date) - 1));
    }

    /** Sets the clock when it must be. @return whether the venue has it as it should be, so that the day may go on */
    boolean isSet(long nanoTime) {
        if (!setter.isIdle(nanoTime)) {
            return false;
        }
        if (date == null) {
            begin(nanoTime);
        } else if (isOnEve && isIndexed.getAsBoolean()) {
            isOnEve = false;
            setter.set(startNs(date), ClockSetter.STOPPED, nanoTime);
        } else {
            followPace(nanoTime);
        }
        return setter.isIdle(nanoTime);
    }

    private void begin(long nanoTime) {
        date = markets().stream()
                .map(market -> LocalDate.ofEpochDay(market.businessDay()))
                .max(LocalDate::compareTo)
                .orElseThrow();
        isWaiting = true;
        isOnEve = venue.listings().instruments().isEmpty() && !isIndexed.getAsBoolean();
        steppedNanoTime = nanoTime;
        setter.set(isOnEve ? startNs(date) - EVE_NS : beginNs(time.logNs(nanoTime)), ClockSetter.STOPPED, nanoTime);
    }

    private void followPace(long nanoTime) {
        boolean hasScene = pace.stage().need() != Stage.Need.NOTHING;
        isWaiting = isWaiting && !hasBegun.test(date);
        hasRun |= !isWaiting;
        boolean isHeld = isWaiting
                || pace.isPaused() && !hasScene
                || markets().stream().anyMatch(market -> market.phase() == MarketPhase.HALTED);
        long nowNs = setter.venueNs(nanoTime);
        boolean isNewDate = nowNs >= endNs(date) && !isHeld && isSettled();
        if (isNewDate) {
            date = DemoCalendar.MARKET.next(date);
            isWaiting = !hasBegun.test(date);
            nowNs = Math.max(nowNs, startNs(date));
        }
        long dayNs = wantedDayNs(nowNs);
        boolean mustWait = isHeld
                || isWaiting
                || nowNs >= endNs(date)
                || dayNs != SKIPPED_DAY_NS && nowNs >= startNs(date) + FIXED_BY_NS && !isFixed.test(date);
        boolean isStepped = (hasScene || pace.isSkipping()) && dayNs != VENUE_DAY_NS;
        long runningDayNs = mustWait || isStepped ? ClockSetter.STOPPED : dayNs;
        if (isNewDate || runningDayNs != setter.dayNs()) {
            setter.set(isNewDate ? startNs(date) : 0, runningDayNs, nanoTime);
        } else if (isStepped && !mustWait) {
            step(nowNs, dayNs, nanoTime);
        }
    }

    /** Moves the stopped clock on when a step is due. No step passes a time at which the day may have to wait. */
    private void step(long nowNs, long dayNs, long nanoTime) {
        long rate = VENUE_DAY_NS / dayNs;
        long nextNs = LongStream.of(openingNs(date), settlementNs(date), startNs(date) + FIXED_BY_NS, endNs(date))
                .filter(stopNs -> stopNs > nowNs)
                .reduce(nowNs + STEP_NS * rate, Math::min);
        if (nanoTime - steppedNanoTime >= (nextNs - nowNs) / rate) {
            steppedNanoTime = nanoTime;
            setter.set(nextNs, ClockSetter.STOPPED, nanoTime);
        }
    }

    /** Lets the venue's clock go on at the pace of real time, as in any rehearsal. Call it until it returns true. */
    boolean slowToRealTime(long nanoTime) {
        if (setter.isIdle(nanoTime) && setter.dayNs() != VENUE_DAY_NS) {
            setter.set(0, VENUE_DAY_NS, nanoTime);
        }
        return setter.isIdle(nanoTime) && setter.dayNs() == VENUE_DAY_NS;
    }

    /** How long a day is to last: as people have asked, or hardly any time until the settlement window of a month's last date. */
    private long wantedDayNs(long nowNs) {
        Stage.Need need = pace.stage().need();
        if (need != Stage.Need.NOTHING) {
            long sceneDayNs = need == Stage.Need.OPEN_MARKET ? dayNsForTrading(nowNs) : SCENE_DAY_NS;
            pace.stage().reportHeldOpen(sceneDayNs == VENUE_DAY_NS && setter.dayNs() == VENUE_DAY_NS && isOpen());
            return sceneDayNs;
        }
        if (!pace.isSkipping()) {
            skipsTo = null;
            return Duration.ofMillis(pace.dayMs()).toNanos();
        }
        if (skipsTo == null) {
            YearMonth month = YearMonth.from(date);
            LocalDate last = DemoCalendar.MARKET.lastOf(month);
            skipsTo = skipsUntilExpired || nowNs < settlementNs(last)
                    ? last
                    : DemoCalendar.MARKET.lastOf(month.plusMonths(1));
        }
        if (skipsUntilExpired ? hasExpired() : nowNs >= settlementNs(skipsTo)) {
            pace.arrive();
            return Duration.ofMillis(pace.dayMs()).toNanos();
        }
        return date.isBefore(skipsTo) ? SKIPPED_DAY_NS : LAST_DAY_NS;
    }

    /** Returns the day length that brings a scene to continuous trading, and real time once it is there. */
    private long dayNsForTrading(long nowNs) {
        if (settlementNs(date) - nowNs < MAX_SCENE_NS) {
            return SCENE_DAY_NS;
        }
        if (!isOpen()) {
            boolean isAboutToOpen = nowNs >= openingNs(date)
                    && markets().stream().anyMatch(market -> market.phase() == MarketPhase.AUCTION);
            return isAboutToOpen ? VENUE_DAY_NS : SCENE_DAY_NS;
        }
        boolean hasAuction = venue.listings().live().stream()
                .anyMatch(listed -> listed.isCall() && pace.stage().trades(listed.spec.symbol()));
        return hasAuction ? AUCTION_DAY_NS : VENUE_DAY_NS;
    }

    private boolean isOpen() {
        return markets().stream()
                .allMatch(market -> market.phase() == MarketPhase.OPEN && market.businessDay() == date.toEpochDay());
    }

    /** Whether trading has resumed after the expiry. A month that is held for a week needs an operator. */
    private boolean hasExpired() {
        return date.isAfter(skipsTo.plusWeeks(1))
                || date.isAfter(skipsTo)
                        && markets().stream().allMatch(market -> market.phase() == MarketPhase.OPEN)
                        && venue.listings().live().stream()
                                .noneMatch(month ->
                                        month.isWholeMonth() && month.spec.lastTradingDay() == skipsTo.toEpochDay());
    }

    private static long openingNs(LocalDate date) {
        return startNs(date) + VENUE_DAY_NS / 100 * DemoCalendar.OPEN_PERCENT;
    }

    static long settlementNs(LocalDate date) {
        return startNs(date) + VENUE_DAY_NS / 100 * DemoCalendar.SETTLEMENT_PERCENT;
    }

    /** Where a demo goes on that was not running: a venue's clock that stands is right, else the present phase begins again. */
    private long beginNs(long logNs) {
        long nowNs = venue.venue().venueTimeNs(logNs);
        boolean stood = venue.venue().venueTimeNs(logNs + VENUE_DAY_NS) == nowNs;
        // It may have stopped a moment after the end of its date.
        if (stood && nowNs >= startNs(date) && nowNs < endNs(date) + VENUE_DAY_NS) {
            return nowNs;
        }
        int percent = 0;
        for (MarketView market : markets()) {
            if (steps.isSettling(market)) {
                percent = DemoCalendar.CLOSED_PERCENT;
            } else if (market.phase() == MarketPhase.CLOSING) {
                percent = Math.max(percent, DemoCalendar.SETTLEMENT_PERCENT);
            }
        }
        return startNs(date) + VENUE_DAY_NS / 100 * percent;
    }

    private boolean isSettled() {
        return markets().stream()
                .allMatch(market -> market.businessDay() > date.toEpochDay()
                        || market.businessDay() == date.toEpochDay()
                                && market.phase() == MarketPhase.CLOSED
                                && steps.settle(market, Instant.EPOCH).isEmpty());
    }

    /** An operator may have defined others, which have no calendar here. */
    private List<MarketView> markets() {
        return venue.listings().markets().stream()
                .filter(market -> DemoCalendar.has(market))
                .toList();
    }

    private static long startNs(LocalDate date) {
        return date.toEpochDay() * VENUE_DAY_NS;
    }

    private static long endNs(LocalDate date) {
        return startNs(date) + VENUE_DAY_NS;
    }
}
