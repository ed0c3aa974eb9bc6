package org.calx.view;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.model.Side;

/**
 * The best price that resting orders in a spread and its legs offer together in the third book, as an order would find it that came in now.
 *
 * @param lots that both have at their best prices
 */
public record ImpliedQuote(long priceTicks, long lots) {

    /** The best on a side of an instrument, or null if there is none. */
    public static ImpliedQuote best(InstrumentView instrument, Side side) {
        if (!instrument.isOpen()) {
            return null;
        }
        ImpliedQuote best = null;
        for (InstrumentView spread : instrument.legs().isEmpty() ? instrument.spreads() : List.of(instrument)) {
            ImpliedQuote quote = spread.isExpired() ? null : of(spread, instrument, side);
            boolean isBetter =
                    best == null || quote != null && side.sign() * quote.priceTicks > side.sign() * best.priceTicks;
            best = isBetter ? quote : best;
        }
        return best;
    }

    private static ImpliedQuote of(InstrumentView spread, InstrumentView wanted, Side side) {
        if (!spread.spec.spread().isLotForLot()) {
            return null;
        }
        InstrumentView first = spread.legs().getFirst();
        InstrumentView second = spread.legs().getLast();
        if (wanted == spread) {
            return join(first.book.best(side), second.book.best(side.opposite()), -1);
        }
        return wanted == first
                ? join(spread.book.best(side), second.book.best(side), 1)
                : join(first.book.best(side), spread.book.best(side.opposite()), -1);
    }

    private static ImpliedQuote join(Map.Entry<Long, Long> one, Map.Entry<Long, Long> other, int sign) {
        return one == null || other == null
                ? null
                : new ImpliedQuote(one.getKey() + sign * other.getKey(), Math.min(one.getValue(), other.getValue()));
    }

    /** Whether a change in one of these instruments can change what is implied in another one. */
    public static boolean dependsOn(InstrumentView instrument, Set<InstrumentView> changed) {
        if (isAnyIn(instrument.legs(), changed)) {
            return true;
        }
        for (InstrumentView spread : instrument.spreads()) {
            if (!spread.isExpired() && (changed.contains(spread) || isAnyIn(spread.legs(), changed))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAnyIn(List<InstrumentView> legs, Set<InstrumentView> changed) {
        return !legs.isEmpty() && (changed.contains(legs.getFirst()) || changed.contains(legs.getLast()));
    }
}
