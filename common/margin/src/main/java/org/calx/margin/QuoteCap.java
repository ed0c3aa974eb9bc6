package org.calx.margin;

import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The most that the orders of a quote group count for in a product, in each row of scanning risk: the group's limit of lots, at the worst loss of
 * any lot of them. {@code docs/reference/margin.md} has the proof.
 */
public final class QuoteCap {
    /** Orders of a group that one trade may fill. */
    private static final int ORDERS_IN_A_TRADE = 2;

    private QuoteCap() {}

    /**
     * The cap, or {@link Long#MAX_VALUE} if the orders count in full.
     *
     * @param limitLots the group's limit, 0 for none
     * @param largestLots what is left of the largest order
     * @param quotedLots the same of all orders together
     * @param worstLossMicros of {@link #lotLossMicros}, the largest of all orders
     */
    public static long micros(long limitLots, long largestLots, long quotedLots, long worstLossMicros) {
        long lots = Math.max(limitLots, ORDERS_IN_A_TRADE * largestLots);
        boolean isCapped = limitLots != 0 && lots < quotedLots && Math.multiplyHigh(lots, worstLossMicros) == 0;
        long micros = isCapped ? lots * worstLossMicros : Long.MAX_VALUE;
        return micros < 0 ? Long.MAX_VALUE : micros;
    }

    /**
     * The most that a lot of an order loses when it fills, in any row.
     *
     * @param worstMicros the most that a lot of its contract loses on the order's side in a scenario, 0 at least
     * @param sign +1 for a buy, −1 for a sell
     * @param valueMicros what a lot is worth if it is an option, else 0
     */
    public static long lotLossMicros(long lossAtOnceMicros, long worstMicros, int sign, long valueMicros) {
        return Math.max(0, lossAtOnceMicros + Math.max(worstMicros, -sign * valueMicros));
    }

    /** What orders of groups add to a row beyond their caps. @param lossOfLong what a long lot of a contract loses in it */
    static long excessMicros(List<MonthExposure> months, ToLongFunction<MonthExposure> lossOfLong) {
        TreeMap<Integer, Group> groups = new TreeMap<>();
        for (MonthExposure month : months) {
            long loss = month.quotes().isEmpty() ? 0 : lossOfLong.applyAsLong(month);
            for (QuotedOrder quote : month.quotes()) {
                groups.computeIfAbsent(quote.group(), unused -> new Group()).add(quote, loss);
            }
        }
        long excess = 0;
        for (Group group : groups.values()) {
            excess += Math.max(0, group.lossMicros - group.capMicros());
        }
        return excess;
    }

    /** The orders of a group in one row. */
    private static final class Group {
        private long lossMicros;
        private long limitLots;
        private long largestLots;
        private long quotedLots;
        private long worstLossMicros;

        private void add(QuotedOrder quote, long lossOfLong) {
            OpenOrder order = quote.order();
            lossMicros += order.lots() * Math.max(0, order.side().sign() * lossOfLong + order.lossAtOnceMicros());
            limitLots = quote.limitLots();
            largestLots = Math.max(largestLots, order.lots());
            quotedLots += order.lots();
            worstLossMicros = Math.max(worstLossMicros, quote.lotLossMicros());
        }

        private long capMicros() {
            return micros(limitLots, largestLots, quotedLots, worstLossMicros);
        }
    }
}
