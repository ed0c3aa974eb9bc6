package org.calx.lab.internal.market;

import java.time.LocalDate;
import java.util.Comparator;
import org.calx.lab.internal.tour.Progress;
import org.calx.model.Fixing;
import org.calx.model.InstrumentSpec;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** One GPU model's index and futures, as a scene reads and moves them. */
record GpuMarket(String model, MarketLink link, PriceShocks shocks) {
    /** A month that begins sooner could fix some days before a scene's move, and so follow only a part of it. */
    private static final int MIN_DAYS_AHEAD = 3;

    Fixing lastFixing() {
        return link.read(venue -> product(venue).fixings.last().orElseThrow().fixing());
    }

    /** Returns the nearest month that has not begun to fix. */
    InstrumentSpec nextMonth() {
        return link.read(venue -> venue.listings().live().stream()
                .filter(month -> month.product == product(venue) && month.isWholeMonth())
                .map(month -> month.spec)
                .filter(spec -> spec.firstFixingDay() >= product(venue).market.businessDay() + MIN_DAYS_AHEAD)
                .min(Comparator.comparingInt(InstrumentSpec::firstFixingDay))
                .orElseThrow());
    }

    long markMicros(InstrumentSpec month) {
        return link.read(
                venue -> venue.listings().instrument(month.instrumentId()).markMicros());
    }

    /** Returns the level of the coming days' prices, as a share of the replayed ones. */
    long levelBps() {
        return shocks.levelBps(model, LocalDate.MAX);
    }

    /** Moves every source's price, and lets time pass until the venue has fixed the index and settled a month on it. */
    void move(long levelBps, InstrumentSpec month, Progress progress) throws InterruptedException {
        // While the market is open, the index has not yet read the day's prices.
        progress.holdMarketOpen();
        int day = link.read(venue -> product(venue).market.businessDay());
        shocks.setLevel(model, LocalDate.ofEpochDay(day), levelBps);
        progress.fastForward("fixing", () -> lastFixing().day() >= day);
        progress.fastForward(
                "settlement",
                () -> link.read(venue ->
                        venue.listings().instrument(month.instrumentId()).settledDay() >= day));
        progress.holdMarketOpen();
    }

    private ProductView product(VenueMirror venue) {
        return venue.listings().productByCode(model).orElseThrow();
    }
}
