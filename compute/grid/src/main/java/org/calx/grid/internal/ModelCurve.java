package org.calx.grid.internal;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.model.InstrumentKind;

/** Today's price of a GPU model's hours: the last fixing for this month, and the marks of month futures for later ones. */
public final class ModelCurve {
    private static final long DAY_S = 24 * Amounts.HOUR_S;

    private final long nowS;
    private final NavigableMap<YearMonth, Long> pricesMicros = new TreeMap<>();

    /** Reads the venue's prices. */
    public ModelCurve(Grid grid, String model) {
        nowS = grid.nowS();
        var listings = grid.runtime.venue().listings();
        grid.runtime
                .underlyings()
                .product(listings, model, grid.settings.currency())
                .ifPresent(product -> {
                    for (var future : listings.live()) {
                        if (future.product == product
                                && future.spec.kind() == InstrumentKind.MONTH_FUTURE
                                && future.deliveryTerms() == null
                                && future.isWholeMonth()) {
                            pricesMicros.put(monthOf(future.spec.firstFixingDay() * DAY_S), future.markMicros());
                        }
                    }
                    // The running month's future averages days that are past, and no hour can be rented at that.
                    product.fixings
                            .last()
                            .ifPresent(last -> pricesMicros.put(
                                    monthOf(nowS), last.fixing().priceMicros()));
                });
    }

    private static YearMonth monthOf(long timeS) {
        return YearMonth.from(LocalDate.ofEpochDay(timeS / DAY_S));
    }

    /** Whether the model has neither a fixing nor a future, and so no price. */
    public boolean isEmpty() {
        return pricesMicros.isEmpty();
    }

    /** The price of a time's calendar month. The past has this month's, and a month without a future the nearest earlier one. */
    long atMicros(long timeS) {
        return Optional.ofNullable(pricesMicros.floorEntry(monthOf(Math.max(nowS, timeS))))
                .map(Map.Entry::getValue)
                .orElseGet(() -> pricesMicros.firstEntry().getValue());
    }

    /** The mean price of an interval that is not empty. */
    public long meanMicros(long fromS, long toS) {
        long weighted = 0;
        long atS = fromS;
        while (atS < toS) {
            long untilS = Math.min(toS, monthOf(atS).plusMonths(1).atDay(1).toEpochDay() * DAY_S);
            weighted += atMicros(atS) * (untilS - atS);
            atS = untilS;
        }
        return weighted / (toS - fromS);
    }
}
