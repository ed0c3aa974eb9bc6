package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.calx.model.OptionType;

/** One product's holdings netted by delivery month, by {@code docs/reference/margin.md}. It tries every strike as a final price. */
final class ModelBook {
    static final long UNBOUNDED = Long.MAX_VALUE / 1_024;
    private static final long FAR_MICROS = 1_000_000_000;

    private final ModelState state;
    private final Map<Integer, List<Held>> months = new TreeMap<>();
    private long capsMicros;
    private long basisMicros;

    /** The least and the most lots that fills could leave. */
    private record Held(ModelInstrument of, long low, long high) {}

    ModelBook(ModelState state) {
        this.state = state;
    }

    void add(ModelInstrument of, long low, long high) {
        if (of.isPayoff()) {
            capsMicros += Math.max(0, -low) * of.spec.capMicros();
        } else if (!of.isSpread() && (low != 0 || high != 0)) {
            long aboveMicros = of.valueMicros(1, of.valuationMicros);
            for (ModelInstrument month : monthsOf(of)) {
                months.computeIfAbsent(month.spec.instrumentId(), _ -> new ArrayList<>())
                        .add(new Held(of, low, high));
                aboveMicros -= month.valueMicros(1, month.valuationMicros);
            }
            basisMicros += of.isOption() ? 0 : Math.max(0, Math.max(low * aboveMicros, high * aboveMicros));
        }
    }

    private List<ModelInstrument> monthsOf(ModelInstrument of) {
        int[] ids = of.spec.referencedIds();
        return ids.length == 0
                ? List.of(of)
                : Arrays.stream(ids)
                        .mapToObj(state.instruments::get)
                        .flatMap(part -> monthsOf(part).stream())
                        .toList();
    }

    long worstMicros() {
        return Math.max(stressedMicros(1), stressedMicros(-1)) + capsMicros + basisMicros;
    }

    private long stressedMicros(int sign) {
        long sum = 0;
        for (int id : months.keySet()) {
            ModelInstrument month = state.instruments.get(id);
            long end = ModelStress.movedMicros(
                    month, sign, sign > 0 ? month.product.stress.upBps() : month.product.stress.downBps());
            long worst = prices(id, month.valuationMicros, end)
                    .map(price -> lossMicros(id, price, true, false))
                    .max()
                    .orElseThrow();
            sum += Math.max(0, Math.min(worst, largestMicros(id, false)));
        }
        return sum;
    }

    /** The largest loss of a book with options; {@link #UNBOUNDED} for any other. */
    long largestMicros() {
        List<Long> each =
                months.keySet().stream().map(id -> largestMicros(id, true)).toList();
        boolean hasOptions = months.values().stream().flatMap(List::stream).anyMatch(held -> held.of.isOption());
        return !hasOptions || each.contains(UNBOUNDED)
                ? UNBOUNDED
                : each.stream().reduce(capsMicros, Long::sum);
    }

    private long largestMicros(int id, boolean atOwnPrices) {
        return lossMicros(id, FAR_MICROS + 1, false, atOwnPrices) > lossMicros(id, FAR_MICROS, false, atOwnPrices)
                ? UNBOUNDED
                : prices(id, 0, FAR_MICROS)
                        .map(price -> lossMicros(id, price, false, atOwnPrices))
                        .max()
                        .orElseThrow();
    }

    private LongStream prices(int id, long from, long to) {
        LongStream strikes = months.get(id).stream()
                .filter(held -> held.of.isOption())
                .mapToLong(held -> held.of.spec.option().strikeMicros());
        return LongStream.concat(LongStream.of(from, to), strikes)
                .filter(price -> price >= Math.min(from, to) && price <= Math.max(from, to));
    }

    private long lossMicros(int id, long price, boolean withTimeValue, boolean atOwnPrices) {
        ModelInstrument month = state.instruments.get(id);
        long sum = 0;
        for (Held held : months.get(id)) {
            if (!held.of.isOption()) {
                long fall = (atOwnPrices ? held.of : month).valuationMicros - price;
                sum += Math.max(month.valueMicros(held.low, fall), month.valueMicros(held.high, fall));
            } else if (held.low < 0 || !held.of.isExercised) {
                long payout = Math.max(
                        0, direction(held) * (price - held.of.spec.option().strikeMicros()));
                sum -= month.valueMicros(
                        held.low, withTimeValue && held.low < 0 ? Math.max(payout, held.of.valuationMicros) : payout);
            }
        }
        return sum;
    }

    private static int direction(Held option) {
        return option.of.spec.option().type() == OptionType.CALL ? 1 : -1;
    }

    /** The units that no option protects, in both directions. */
    long nakedUnits(boolean withBids) {
        long sum = 0;
        for (int id : months.keySet()) {
            long shorts = 0;
            long longs = 0;
            for (Held held : months.get(id)) {
                long options = withBids ? held.high : held.low;
                shorts -= !held.of.isOption() ? held.low : direction(held) > 0 ? options : 0;
                longs -= !held.of.isOption() ? -held.high : direction(held) < 0 ? options : 0;
            }
            sum += (Math.max(0, shorts) + Math.max(0, longs))
                    * state.instruments.get(id).spec.unitsPerLot();
        }
        return sum;
    }
}
