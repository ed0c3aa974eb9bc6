package org.calx.maker;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a trader may set beyond the plain maker; {@link #NONE} changes no decision. {@link Parameters} has the ranges.
 *
 * @param shifts of single strikes
 * @param events what is planned for them
 * @param monthBandLots delta that a month may have while other months of its product hedge it; 0 if each is hedged alone
 * @param gammaBand of a product, beyond which a trade is proposed; 0 for never
 * @param vegaBand likewise
 * @param greeks the user's formulas by name, compiled by who reads them and not by the thread that quotes
 * @param futures whether and how futures are quoted instead of options
 * @param flow whether and how order flow moves the surface
 */
public record Tactics(
        List<StrikeShift> shifts,
        Adverse adverse,
        Ladder ladder,
        VegaBuckets buckets,
        List<PlannedEvent> events,
        double monthBandLots,
        double gammaBand,
        double vegaBand,
        RiskGrid grid,
        Map<String, OwnGreek> greeks,
        FutureQuotes futures,
        FlowSettings flow) {
    /** Nothing is set. */
    public static final Tactics NONE = new Tactics(
            List.of(),
            new Adverse(0, Duration.ofSeconds(5), Duration.ofMinutes(5)),
            new Ladder(List.of(), List.of()),
            VegaBuckets.USUAL,
            List.of(),
            0,
            0,
            0,
            RiskGrid.USUAL,
            Map.of());

    public Tactics {
        shifts = List.copyOf(shifts);
        events = List.copyOf(events);
        greeks = Collections.unmodifiableMap(new TreeMap<>(greeks));
    }

    /** Tactics without order flow. */
    public Tactics(
            List<StrikeShift> shifts,
            Adverse adverse,
            Ladder ladder,
            VegaBuckets buckets,
            List<PlannedEvent> events,
            double monthBandLots,
            double gammaBand,
            double vegaBand,
            RiskGrid grid,
            Map<String, OwnGreek> greeks,
            FutureQuotes futures) {
        this(
                shifts,
                adverse,
                ladder,
                buckets,
                events,
                monthBandLots,
                gammaBand,
                vegaBand,
                grid,
                greeks,
                futures,
                FlowSettings.OFF);
    }

    /** Tactics of a maker that quotes options. */
    public Tactics(
            List<StrikeShift> shifts,
            Adverse adverse,
            Ladder ladder,
            VegaBuckets buckets,
            List<PlannedEvent> events,
            double monthBandLots,
            double gammaBand,
            double vegaBand,
            RiskGrid grid,
            Map<String, OwnGreek> greeks) {
        this(
                shifts,
                adverse,
                ladder,
                buckets,
                events,
                monthBandLots,
                gammaBand,
                vegaBand,
                grid,
                greeks,
                FutureQuotes.OFF);
    }

    /**
     * Moves the volatility of a strike's call and put.
     *
     * @param months as {@link Expiry#isAmong} takes them
     * @param by 0.01 for a point
     */
    public record StrikeShift(String name, String months, long strikeMicros, double by) {}

    /**
     * How {@link Markouts} widen quotes.
     *
     * @param weight ticks of distance for a tick that fills have lost
     * @param horizon how long after a fill its loss is taken
     * @param halfLife after which a fill counts half
     */
    public record Adverse(double weight, Duration horizon, Duration halfLife) {}

    /**
     * Sizes of quotes by the delta of their option, either way.
     *
     * @param deltas rising; up to each of them the lots at the same place hold
     */
    public record Ladder(List<Double> deltas, List<Long> lots) {
        long lots(double delta, long beyondLots) {
            for (int rung = 0; rung < deltas.size(); rung++) {
                if (Math.abs(delta) <= deltas.get(rung)) {
                    return lots.get(rung);
                }
            }
            return beyondLots;
        }
    }

    /** What is added to the volatility of a strike. */
    double shift(Expiry expiry, long strikeMicros) {
        double sum = 0;
        for (StrikeShift shift : shifts) {
            if (shift.strikeMicros() == strikeMicros && expiry.isAmong(shift.months())) {
                sum += shift.by();
            }
        }
        return sum;
    }
}
