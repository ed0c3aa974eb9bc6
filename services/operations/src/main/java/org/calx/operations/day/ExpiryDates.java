package org.calx.operations.day;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.operations.calendar.MarketCalendar;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/**
 * Times the change of date so that contracts expire before their market opens again. The core does not open a market on a date on which
 * anything has expired, so that must happen under the date before.
 */
final class ExpiryDates {
    /** What a date keeps of its preparation, for its listings. */
    private static final Duration MIN_PREPARATION = Duration.ofMinutes(5);

    /** After an outage, the index needs a moment, and a rejected expiry is sent again within a minute. */
    private static final Duration GRACE = Duration.ofSeconds(90);

    private record Late(int businessDay, Instant since) {}

    private final VenueMirror venue;
    private final Map<MarketView, Late> late = new HashMap<>();

    ExpiryDates(VenueMirror venue) {
        this.venue = venue;
    }

    /** The next business date, or an earlier last trading day that has become a holiday: that is settled without opening. */
    LocalDate next(MarketView market, LocalDate businessDate) {
        return LocalDate.ofEpochDay(live(market)
                .mapToLong(instrument -> instrument.spec.lastTradingDay())
                .filter(day -> day > market.businessDay())
                .reduce(businessDate.toEpochDay(), Math::min));
    }

    /**
     * When the market takes its next date.
     *
     * @param begins when it would without an expiry
     */
    Instant due(MarketView market, MarketCalendar days, LocalDate next, Instant begins, Instant now) {
        if (!days.isBusinessDate(next)) {
            return next.atTime(days.hours().closes()).atZone(days.zone()).toInstant();
        }
        int day = market.businessDay();
        // Fixings of later days can be published only after the date has changed.
        boolean waits = live(market)
                .anyMatch(instrument -> instrument.spec.lastTradingDay() == day
                        && HeldExpiry.coverageOf(instrument).lastDay() <= day);
        if (!waits) {
            return begins;
        }
        Duration spare = days.preparation().minus(MIN_PREPARATION);
        Instant deadline = spare.isPositive() ? begins.plus(spare) : begins;
        if (now.isBefore(deadline)) {
            return deadline.plus(GRACE);
        }
        return late.merge(market, new Late(day, now), (old, fresh) -> old.businessDay() == day ? old : fresh)
                .since()
                .plus(GRACE);
    }

    private Stream<InstrumentView> live(MarketView market) {
        return venue.listings().live().stream()
                .filter(instrument -> instrument.product.market == market && instrument.spec.perpetual() == null);
    }
}
