package org.calx.maker.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import org.calx.model.Currency;
import org.calx.risk.internal.house.HouseBook;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.ProductView;

/**
 * Shares the options maker's capital in one currency among its quotes. Each lot, held or quoted, counts as a future. Nothing is netted, so the
 * house survives even if all quotes fill at once and every month moves against it.
 */
final class HouseBudget {
    private final HouseBook book;
    private final Map<ProductView, Long> usedMicros = new LinkedHashMap<>();
    private final long maxProductMicros;
    private long freeMicros;

    /** With several products, one may use half of the capital. */
    HouseBudget(AccountView account, Currency currency, HouseBook book, boolean hasSeveralProducts) {
        this.book = book;
        // Options that it has bought cannot pay a loss.
        freeMicros = account.equityMicros(currency) + Math.min(0, account.optionValueMicros(currency));
        maxProductMicros = hasSeveralProducts ? freeMicros / 2 : freeMicros;
        for (PositionView position : account.positions()) {
            if (position.lots() != 0 && position.instrument().product.spec.currency() == currency) {
                use(position.instrument(), Math.abs(position.lots()));
            }
        }
    }

    /** The lots that a weight's share of the free capital carries, among the weights of its product and of all. */
    long shareLots(InstrumentView instrument, long weight, long productWeight, long totalWeight) {
        return Math.min(freeMicros / totalWeight, freeMicros(instrument.product) / productWeight)
                * weight
                / lotMicros(instrument);
    }

    private long freeMicros(ProductView product) {
        return Math.min(freeMicros, maxProductMicros - usedMicros.getOrDefault(product, 0L));
    }

    /** Sets capital aside for as many of these lots as it can, and returns their number. */
    long reserve(InstrumentView instrument, long wantedLots) {
        long lots = Math.max(0, Math.min(wantedLots, freeMicros(instrument.product) / lotMicros(instrument)));
        use(instrument, lots);
        return lots;
    }

    private void use(InstrumentView instrument, long lots) {
        long micros = Math.multiplyExact(lots, lotMicros(instrument));
        freeMicros -= micros;
        usedMicros.merge(instrument.product, micros, Long::sum);
    }

    private long lotMicros(InstrumentView instrument) {
        InstrumentView future = HousePrices.future(instrument);
        long premiumMicros = future == instrument ? 0 : instrument.markMicros() * instrument.spec.unitsPerLot();
        return book.lotMicros(future) * 100 / HouseBook.WORKING_PERCENT + premiumMicros;
    }
}
