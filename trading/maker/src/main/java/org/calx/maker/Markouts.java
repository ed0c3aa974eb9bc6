package org.calx.maker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.calx.model.Side;

/**
 * Adverse selection: how far values have moved against the maker from just before its fills to a horizon after them, for each month's bids and offers
 * apart. Old fills fade.
 */
final class Markouts {
    private record Seen(int monthId, long lots, double valueTicks) {}

    /** @param lots signed */
    private record Fill(long timeNs, int optionId, long lots, double valueTicks) {}

    private record Place(int monthId, Side side) {}

    private record Losses(double lotTicks, double lots) {
        Losses plus(Losses other) {
            return new Losses(lotTicks + other.lotTicks, lots + other.lots);
        }
    }

    private final Deque<Fill> young = new ArrayDeque<>();
    private final Map<Place, Losses> losses = new HashMap<>();
    private Map<Integer, Seen> seen = Map.of();
    private long lastNs;

    /** Takes the next picture. */
    void add(long timeNs, ChainValues chain, Tactics.Adverse terms) {
        double kept = StrictMath.pow(
                0.5, (double) Math.max(0, timeNs - lastNs) / terms.halfLife().toNanos());
        lastNs = timeNs;
        losses.replaceAll((_, sum) -> new Losses(kept * sum.lotTicks(), kept * sum.lots()));
        noteFills(timeNs, chain);
        while (!young.isEmpty()
                && timeNs - young.getFirst().timeNs() >= terms.horizon().toNanos()) {
            Fill fill = young.removeFirst();
            Seen is = seen.get(fill.optionId());
            if (is != null) {
                losses.merge(
                        new Place(is.monthId(), fill.lots() > 0 ? Side.BUY : Side.SELL),
                        new Losses(fill.lots() * (fill.valueTicks() - is.valueTicks()), Math.abs(fill.lots())),
                        Losses::plus);
            }
        }
    }

    private void noteFills(long timeNs, ChainValues chain) {
        Map<Integer, Seen> now = HashMap.newHashMap(seen.size());
        for (MonthValues month : chain.months()) {
            for (int i = 0; i < month.size(); i++) {
                int id = month.option(i).instrumentId();
                long lots = month.option(i).holding().lots();
                now.put(
                        id,
                        new Seen(
                                month.month().instrumentId(),
                                lots,
                                month.values().price(i) / month.tickSize()));
                Seen was = seen.get(id);
                if (was != null && was.lots() != lots) {
                    young.addLast(new Fill(timeNs, id, lots - was.lots(), was.valueTicks()));
                }
            }
        }
        seen = now;
    }

    /** Mean loss of a lot, 0 for a gain. @param quoteLots count as one more fill that lost nothing, so that little evidence moves little */
    double lossTicks(int monthId, Side side, long quoteLots) {
        Losses sum = losses.get(new Place(monthId, side));
        return sum == null ? 0 : Math.max(0, sum.lotTicks()) / (sum.lots() + quoteLots);
    }
}
