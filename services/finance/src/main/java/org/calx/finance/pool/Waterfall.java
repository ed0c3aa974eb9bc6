package org.calx.finance.pool;

import org.calx.finance.api.Investing.PoolTerms;
import org.calx.finance.api.Investing.Regime;
import org.calx.finance.state.Money;
import org.calx.model.Currency;

/** The classes of a pool, and the order in which they are paid each month. Amounts are micros, and arrays are by class, senior first. */
public final class Waterfall {
    private static final long MONTHLY_MICROS = 12 * Currency.MICROS;

    public long initial;
    public long[] balances;
    public long[] interestDue;

    /** Yearly rates in millionths. */
    public long[] rates;

    public long feeRate;
    public long sequentialLoss;
    public long enforcementLoss;

    /** The performing loans at the last payment date, on which the fee is charged. */
    public long performing;

    public Regime regime = Regime.PRO_RATA;

    /** One month's payments. @param residual goes to the last class */
    public record Payout(long fee, long[] interest, long[] principal, long residual) {}

    /** The classes of a new pool. The last takes the rounding. */
    public static Waterfall of(PoolTerms terms, long principal) {
        Waterfall waterfall = new Waterfall();
        waterfall.initial = principal;
        waterfall.performing = principal;
        waterfall.balances = terms.tranches().stream()
                .mapToLong(tranche -> Money.times(principal, tranche.share()))
                .toArray();
        waterfall.balances[waterfall.balances.length - 1] += principal - sum(waterfall.balances);
        waterfall.interestDue = new long[waterfall.balances.length];
        waterfall.rates = terms.tranches().stream()
                .mapToLong(tranche -> Money.micros(tranche.rate()))
                .toArray();
        waterfall.feeRate = Money.micros(terms.fee());
        waterfall.sequentialLoss = Money.times(principal, terms.sequentialLoss());
        waterfall.enforcementLoss = Money.times(principal, terms.enforcementLoss());
        return waterfall;
    }

    /** An independent copy. */
    public Waterfall copy() {
        Waterfall copy = new Waterfall();
        copy.initial = initial;
        copy.balances = balances.clone();
        copy.interestDue = interestDue.clone();
        copy.rates = rates;
        copy.feeRate = feeRate;
        copy.sequentialLoss = sequentialLoss;
        copy.enforcementLoss = enforcementLoss;
        copy.performing = performing;
        copy.regime = regime;
        return copy;
    }

    /**
     * Pays a month. Before enforcement all coupons come first, and principal only brings the classes down to the performing loans. After it
     * each class is paid in full before the next gets anything. Missing the senior coupon also enforces the pool.
     *
     * @param performingNow the principal of the loans that are not in default
     * @param losses all principal in default or written off
     */
    public Payout pay(long collected, long performingNow, long losses) {
        int classes = balances.length;
        long[] interest = new long[classes];
        long[] principal = new long[classes];
        long fee = Math.min(collected, Money.share(performing, feeRate, MONTHLY_MICROS));
        long left = collected - fee;
        performing = performingNow;
        for (int i = 0; i < classes; i++) {
            interestDue[i] += Money.share(balances[i], rates[i], MONTHLY_MICROS);
        }
        if (losses > enforcementLoss || left < interestDue[0]) {
            regime = Regime.ENFORCED;
        } else if (regime == Regime.PRO_RATA && losses > sequentialLoss) {
            regime = Regime.SEQUENTIAL;
        }
        for (int i = 0; i < classes; i++) {
            interest[i] = Math.min(left, interestDue[i]);
            principal[i] = regime == Regime.ENFORCED ? Math.min(left - interest[i], balances[i]) : 0;
            left -= interest[i] + principal[i];
        }
        if (regime != Regime.ENFORCED) {
            left -= redeem(Math.clamp(sum(balances) - performingNow, 0, left), principal);
        }
        for (int i = 0; i < classes; i++) {
            interestDue[i] -= interest[i];
            balances[i] -= principal[i];
        }
        return new Payout(fee, interest, principal, left);
    }

    private long redeem(long amount, long[] principal) {
        long left = amount;
        long balancesLeft = sum(balances);
        for (int i = 0; left > 0; i++) {
            principal[i] = regime == Regime.PRO_RATA
                    ? Money.share(left, balances[i], balancesLeft)
                    : Math.min(left, balances[i]);
            left -= principal[i];
            balancesLeft -= balances[i];
        }
        return amount;
    }

    private static long sum(long[] amounts) {
        long sum = 0;
        for (long amount : amounts) {
            sum += amount;
        }
        return sum;
    }
}
