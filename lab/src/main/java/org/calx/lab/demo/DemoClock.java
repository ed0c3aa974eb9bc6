package org.calx.lab.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.lab.internal.tour.Stage;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.RejectReason;
import org.calx.operations.day.DaySteps;
import org.calx.operations.day.VenueTime;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * The demo's time, which it sets the venue's clock to: 24 hours pass in the length of a demo day, weekends are left out, and
 * while a market is halted, or somebody has asked for a pause, the clock stands. It never goes back while the demo runs.
 *
 * <p>A date ends when all is settled for it, however long that takes: until then it is the end of its day, and the clock stands.
 */
final class DemoClock {
    private static final long VENUE_DAY_NS = Duration.ofDays(1).toNanos();
    /** Real length of a day that is skipped, and of the one on which a month expires. */
    private static final long SKIPPED_DAY_NS = 250_000_000;

    /** Between the index's print and the close. */
    private static final long FIXED_BY_NS = Duration.ofHours(21).toNanos();

    /** Real length of a day while a scene of the tour waits for time to pass. */
    private static final long SCENE_DAY_NS = Duration.ofSeconds(10).toNanos();

    /** Real length of a day while a scene waits for an auction. At a faster pace, a busy machine would miss the hours after it. */
    private static final long AUCTION_DAY_NS = Duration.ofSeconds(30).toNanos();

    /** A scene waits for no auction this close to the settlement window. */
    private static final long LAST_AUCTION_NS = Duration.ofHours(4).toNanos();

    private static final long MAX_SCENE_NS = Duration.ofMinutes(10).toNanos();
    private static final long EVE_NS = Duration.ofSeconds(1).toNanos();
    private static final long LAST_DAY_NS = DemoConfig.MIN_DAY_NS;

    private final ExchangeClient operator;
    private final VenueMirror venue;
    private final DemoPace pace;
    private final VenueTime time;
    private final DaySteps steps;
    private final Predicate<LocalDate> hasBegun;
    private CompletableFuture<CommandOutcome> setting = CompletableFuture.completedFuture(null);
    private LocalDate date;
    private LocalDate skipsTo;
    private long venueBaseNs;
    private long logBaseNs;
    private long dayNs;
    private boolean stands;
    private boolean isWaiting;
    private boolean hasRun;
    private BooleanSupplier isIndexed = () -> true;
    private Predicate<LocalDate> isFixed = _ -> true;
    private boolean isOnEve;
    private boolean skipsUntilExpired;

    /** @param hasBegun the clock stands at the start of the demo and of each date until this holds */
    DemoClock(ExchangeClient operator, VenueMirror venue, DemoPace pace, Predicate<LocalDate> hasBegun) {
        this.hasBegun = hasBegun;
        this.operator = operator;
        this.venue = venue;
        this.pace = pace;
        time = new VenueTime(venue);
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
        return VenueTime.instant(Math.min(venueNs(nanoTime), endNs(date) - 1));
    }

    private long venueNs(long nanoTime) {
        long elapsedNs = stands ? 0 : time.logNs(nanoTime) - logBaseNs;
        long divisor = gcd(VENUE_DAY_NS, dayNs);
        long denominator = dayNs / divisor;
        long numerator = VENUE_DAY_NS / divisor;
        return venueBaseNs + elapsedNs / denominator * numerator + elapsedNs % denominator * numerator / denominator;
    }

    /** Sets the clock when it must be. @return whether the venue has it as it should be, so that the day may go on */
    boolean isSet(long nanoTime) {
        if (!setting.isDone()) {
            return false;
        }
        boolean isHeld = pace.isPaused() && pace.stage().need() == Stage.Need.NOTHING
                || markets().stream().anyMatch(market -> market.phase() == MarketPhase.HALTED);
        if (date == null) {
            date = markets().stream()
                    .map(market -> LocalDate.ofEpochDay(market.businessDay()))
                    .max(LocalDate::compareTo)
                    .orElseThrow();
            isWaiting = !hasBegun.test(date);
            isOnEve = venue.listings().instruments().isEmpty() && !isIndexed.getAsBoolean();
            set(
                    isOnEve ? startNs(date) - EVE_NS : beginNs(time.logNs(nanoTime)),
                    isHeld || isWaiting,
                    wantedDayNs(startNs(date)),
                    nanoTime);
            return setting.isDone();
        }
        if (isOnEve && isIndexed.getAsBoolean()) {
            isOnEve = false;
            set(startNs(date), true, dayNs, nanoTime);
            return setting.isDone();
        }
        long nowNs = venueNs(nanoTime);
        boolean isOver = nowNs >= endNs(date);
        isWaiting = isWaiting && !hasBegun.test(date);
        isHeld |= isWaiting;
        hasRun |= !isWaiting;
        if (isOver && !isHeld && isSettled()) {
            date = DemoCalendar.MARKET.next(date);
            nowNs = Math.max(startNs(date), nowNs);
            isWaiting = !hasBegun.test(date);
            set(nowNs, isWaiting, wantedDayNs(nowNs), nanoTime);
            return setting.isDone();
        }
        long wantedDayNs = wantedDayNs(nowNs);
        boolean shouldStand = isHeld
                || isOver
                || wantedDayNs != SKIPPED_DAY_NS && nowNs >= startNs(date) + FIXED_BY_NS && !isFixed.test(date);
        if (wasDisplaced() || shouldStand != stands || !stands && wantedDayNs != dayNs) {
            set(nowNs, shouldStand, wantedDayNs, nanoTime);
        }
        return setting.isDone();
    }

    /** Whether the last setting was lost because another program had just used the operator's sender. */
    private boolean wasDisplaced() {
        return setting.join().reason() == RejectReason.STALE_EPOCH;
    }

    /** Lets the venue's clock go on at the pace of real time, as in any rehearsal. */
    CompletableFuture<CommandOutcome> slowToRealTime(long nanoTime) {
        return operator.setVenueClock(venueNs(nanoTime), time.logNs(nanoTime), 1, 1);
    }

    /** How long a day is to last: as people have asked, or hardly any time until the settlement window of a month's last date. */
    private long wantedDayNs(long nowNs) {
        Stage.Need need = pace.stage().need();
        if (need != Stage.Need.NOTHING) {
            long sceneDayNs = need == Stage.Need.OPEN_MARKET ? dayNsForTrading(nowNs) : SCENE_DAY_NS;
            pace.stage().reportHeldOpen(sceneDayNs == VENUE_DAY_NS && dayNs == VENUE_DAY_NS);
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
        long leftNs = settlementNs(date) - nowNs;
        if (leftNs < MAX_SCENE_NS) {
            return SCENE_DAY_NS;
        }
        boolean isOpen = markets().stream()
                .allMatch(market -> market.phase() == MarketPhase.OPEN && market.businessDay() == date.toEpochDay());
        boolean hasAuction = venue.listings().live().stream()
                .anyMatch(listed -> listed.isCall()
                        && listed.product.spec.currency() == Currency.USD
                        && listed.product.spec.marketId() == DemoProduct.COMPUTE_MARKET);
        return !isOpen || hasAuction && leftNs > LAST_AUCTION_NS ? AUCTION_DAY_NS : VENUE_DAY_NS;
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

    static long settlementNs(LocalDate date) {
        return startNs(date) + VENUE_DAY_NS / 100 * DemoCalendar.SETTLEMENT_PERCENT;
    }

    /** Where a demo goes on that was not running: a venue's clock that stands is right, else the present phase begins anew. */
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

    private void set(long venueNs, boolean standing, long newDayNs, long nanoTime) {
        venueBaseNs = venueNs;
        logBaseNs = time.logNs(nanoTime);
        stands = standing;
        dayNs = newDayNs;
        long divisor = gcd(VENUE_DAY_NS, dayNs);
        setting = operator.setVenueClock(venueBaseNs, logBaseNs, stands ? 0 : VENUE_DAY_NS / divisor, dayNs / divisor);
    }

    private static long gcd(long first, long second) {
        return second == 0 ? first : gcd(second, first % second);
    }

    private static long startNs(LocalDate date) {
        return date.toEpochDay() * VENUE_DAY_NS;
    }

    private static long endNs(LocalDate date) {
        return startNs(date) + VENUE_DAY_NS;
    }
}
