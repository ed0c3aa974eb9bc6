package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.model.OptionType;
import org.calx.model.PolicyKind;
import org.calx.model.QuoteGroupLimits;

/** Orders of an account that are protected together. Every fill of the window is remembered, and all are summed anew. */
final class ModelQuoteGroup {
    private static final int ONE_LOT = 10_000;

    final int accountId;
    final int number;
    final String name;
    QuoteGroupLimits limits = QuoteGroupLimits.NONE;
    long vegaMicros;
    long frozenUntilNs;

    /** Lots up to which its orders count for margin, 0 for all. */
    long capLots;

    final List<Fill> fills = new ArrayList<>();

    private record Fill(long timeNs, long lots, long deltaBps, long vegaMicros) {}

    ModelQuoteGroup(int accountId, int number, String name) {
        this.accountId = accountId;
        this.number = number;
        this.name = name;
    }

    /** One that has traded the same, to be filled on paper. */
    ModelQuoteGroup copy() {
        ModelQuoteGroup copy = new ModelQuoteGroup(accountId, number, name);
        copy.limits = limits;
        copy.vegaMicros = vegaMicros;
        copy.fills.addAll(fills);
        return copy;
    }

    /** Whether orders in an instrument have a cap. */
    boolean isCapped(ModelInstrument instrument) {
        return capLots != 0 && !instrument.isSpread() && instrument.product.kind() == PolicyKind.SPAN;
    }

    /** Counts a fill. @return whether a limit is reached */
    boolean isReachedBy(long nowNs, ModelOrder order, long lots, Map<Integer, ModelInstrument> instruments) {
        if (!fills.isEmpty() && nowNs - fills.getFirst().timeNs >= limits.windowNs()) {
            fills.clear();
        }
        long bought = order.side.sign() * lots;
        fills.add(new Fill(
                nowNs, lots, bought * deltaBps(order.instrument, instruments), bought * vegaMicros(order.instrument)));
        long delta = fills.stream().mapToLong(Fill::deltaBps).sum();
        return limits.fills() > 0 && fills.size() >= limits.fills()
                || limits.lots() > 0 && fills.stream().mapToLong(Fill::lots).sum() >= limits.lots()
                || limits.deltaBps() > 0 && Math.abs(delta) >= limits.deltaBps()
                || vegaMicros > 0
                        && Math.abs(fills.stream().mapToLong(Fill::vegaMicros).sum()) >= vegaMicros;
    }

    /** Of an option half the way from volatility down to volatility up. */
    private static long vegaMicros(ModelInstrument instrument) {
        return instrument.isOption() && isScanned(instrument)
                ? (instrument.riskArray[1] - instrument.riskArray[0]) / 2
                : 0;
    }

    private static boolean isScanned(ModelInstrument instrument) {
        return instrument.riskArrayVersion != 0 && instrument.riskArray.length == 16;
    }

    /** Of an option the share of its future's way between a third of the range down and a third up, from 0 to 1; of a put below 0. */
    private static long deltaBps(ModelInstrument instrument, Map<Integer, ModelInstrument> instruments) {
        if (!instrument.isOption()) {
            // The legs of a spread move against each other.
            return instrument.isSpread() ? 0 : ONE_LOT;
        }
        int sign = instrument.spec.option().type() == OptionType.CALL ? 1 : -1;
        long future = wayMicros(instruments.get(instrument.spec.option().underlyingId()));
        long option = sign * wayMicros(instrument);
        boolean isKnown = future > 0 && option != 0;
        return sign * (isKnown ? Math.min(ONE_LOT, Math.max(0, ONE_LOT * option / future)) : ONE_LOT);
    }

    private static long wayMicros(ModelInstrument instrument) {
        long[] losses = instrument.riskArray;
        return isScanned(instrument) ? losses[4] - losses[2] + losses[5] - losses[3] : 0;
    }
}
