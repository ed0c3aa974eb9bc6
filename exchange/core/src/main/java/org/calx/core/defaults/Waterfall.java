package org.calx.core.defaults;

import org.calx.margin.WideMath;

/**
 * Who bears what a defaulter has lost beyond repair, each in turn as far as it goes: the defaulter's margin, its part of the default fund, the
 * house's own money, the survivors' parts of the fund, assessments of the survivors, a haircut on what others have gained, and last contracts
 * torn up. All amounts are in one unit; together they are the loss.
 *
 * @param margin the defaulter's margin
 * @param fund the defaulter's part of the default fund
 * @param house the house's own money
 * @param survivorsFund of the fund, by survivor
 * @param assessments asked of survivors beyond it, by survivor
 * @param haircut taken off gains
 * @param tearUp what nobody bears but the holders of contracts that end
 */
public record Waterfall(
        long margin, long fund, long house, long[] survivorsFund, long[] assessments, long haircut, long tearUp) {

    /**
     * Shares out a loss. No amount is below 0.
     *
     * @param margin most that the defaulter's margin bears; so the other amounts
     * @param contributions of the survivors to the fund
     * @param mostAssessed of each survivor, 0 for who has no contribution
     * @throws ArithmeticException if a sum does not fit a {@code long}
     */
    public static Waterfall of(
            long loss, long margin, long fund, long house, long[] contributions, long[] mostAssessed, long gains) {
        boolean[] nobody = new boolean[contributions.length];
        return of(loss, margin, fund, house, contributions, nobody, mostAssessed, gains);
    }

    /** The same after an auction of the defaulter's portfolio. @param bidders whose contributions are used after those of the others */
    static Waterfall of(
            long loss,
            long margin,
            long fund,
            long house,
            long[] contributions,
            boolean[] bidders,
            long[] mostAssessed,
            long gains) {
        long left = loss;
        long fromMargin = Math.min(left, margin);
        left -= fromMargin;
        long fromFund = Math.min(left, fund);
        left -= fromFund;
        long fromHouse = Math.min(left, house);
        left -= fromHouse;
        long fromSurvivors = Math.min(left, sum(contributions));
        left -= fromSurvivors;
        long assessed = Math.min(left, sum(mostAssessed));
        left -= assessed;
        long haircut = Math.min(left, gains);
        return new Waterfall(
                fromMargin,
                fromFund,
                fromHouse,
                shareInTurn(fromSurvivors, contributions, bidders),
                share(assessed, contributions, mostAssessed),
                haircut,
                left - haircut);
    }

    private static long[] shareInTurn(long amount, long[] contributions, boolean[] bidders) {
        long[] first = new long[contributions.length];
        long[] then = new long[contributions.length];
        for (int i = 0; i < first.length; i++) {
            (bidders[i] ? then : first)[i] = contributions[i];
        }
        long fromFirst = Math.min(amount, sum(first));
        long[] shares = share(fromFirst, first, first);
        long[] ofBidders = share(amount - fromFirst, then, then);
        for (int i = 0; i < shares.length; i++) {
            shares[i] += ofBidders[i];
        }
        return shares;
    }

    /**
     * Shares by weight, rounded down. What some cannot pay the others share again; the last units go one each from the first on, to whoever has
     * not paid the most yet.
     *
     * @param amount at most the sum of {@code most}, which is 0 wherever the weight is
     */
    static long[] share(long amount, long[] weights, long[] most) {
        long[] shares = new long[weights.length];
        long left = amount;
        boolean isAnyFull;
        do {
            long shared = left;
            long whole = weightOfRest(weights, most, shares);
            isAnyFull = false;
            for (int i = 0; i < shares.length; i++) {
                long room = most[i] - shares[i];
                long share = room == 0 ? 0 : WideMath.multiplyDivideDown(shared, weights[i], whole);
                isAnyFull |= share > room;
                shares[i] += Math.min(share, room);
                left -= Math.min(share, room);
            }
        } while (isAnyFull);
        while (left > 0) {
            for (int i = 0; i < shares.length && left > 0; i++) {
                if (shares[i] < most[i]) {
                    shares[i]++;
                    left--;
                }
            }
        }
        return shares;
    }

    private static long weightOfRest(long[] weights, long[] most, long[] shares) {
        long whole = 0;
        for (int i = 0; i < shares.length; i++) {
            whole = Math.addExact(whole, shares[i] < most[i] ? weights[i] : 0);
        }
        return whole;
    }

    /** The sum of amounts. @throws ArithmeticException if it does not fit a {@code long} */
    public static long sum(long[] amounts) {
        long sum = 0;
        for (long amount : amounts) {
            sum = Math.addExact(sum, amount);
        }
        return sum;
    }
}
