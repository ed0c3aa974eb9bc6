package org.calx.core.defaults;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.calx.core.clearing.Transfers.Holder;
import org.calx.margin.WideMath;
import org.calx.model.RiskRules;

/** Whose lots are closed against their will. */
public final class LotShares {
    private static final List<Tier> TIERS =
            List.of(new Tier(false, 600), new Tier(false, 300), new Tier(false, 0), new Tier(true, 600));

    /** Who gives lots in a forced reduction. @param gainBps the least gain, ten-thousandths of the price; 0 for any */
    private record Tier(boolean ofHedgers, int gainBps) {}

    private LotShares() {}

    /** Shares of no more lots than the weights sum to: rounded down, the rest one each by largest remainder, of equal ones the first. */
    public static long[] proRata(long lots, long[] weights) {
        long whole = Math.max(1, Arrays.stream(weights).sum());
        long[] shares = Arrays.stream(weights)
                .map(weight -> Math.multiplyExact(lots, weight) / whole)
                .toArray();
        IntStream.range(0, shares.length)
                .boxed()
                .sorted(Comparator.comparingLong(i -> -(lots * weights[i] % whole)))
                .limit(lots - Arrays.stream(shares).sum())
                .forEach(i -> shares[i]++);
        return shares;
    }

    /**
     * Up to so many lots of those who have gained: all of a tier before any of the next, pro rata inside it. Hedgers come after all others, and
     * only with a large gain.
     *
     * @param lotMicros what a lot is worth at the price of the reduction
     * @param isHedger by account
     */
    public static long[] ofWinners(long lots, List<Holder> holders, long lotMicros, IntPredicate isHedger) {
        long[] taken = new long[holders.size()];
        long left = lots;
        for (Tier tier : TIERS) {
            long[] inTier = new long[taken.length];
            Arrays.setAll(
                    inTier,
                    i -> isHedger.test(holders.get(i).accountId()) == tier.ofHedgers
                                    && hasMoved(holders.get(i), lotMicros, 1, tier.gainBps)
                            ? Math.abs(holders.get(i).lots()) - taken[i]
                            : 0);
            long fromTier = Math.min(left, Arrays.stream(inTier).sum());
            long[] shares = proRata(fromTier, inTier);
            Arrays.setAll(taken, i -> taken[i] + shares[i]);
            left -= fromTier;
        }
        return taken;
    }

    /** Whether a position has gained (+1) or lost (−1) anything since entry, and at least this share of its value. */
    public static boolean hasMoved(Holder holder, long lotMicros, int sign, int bps) {
        long valueMicros = Math.multiplyExact(holder.lots(), lotMicros);
        long micros = sign * (valueMicros - holder.entryValueMicros());
        return micros > 0 && micros >= WideMath.multiplyDivideUp(Math.abs(valueMicros), bps, RiskRules.UNIT_BPS);
    }
}
