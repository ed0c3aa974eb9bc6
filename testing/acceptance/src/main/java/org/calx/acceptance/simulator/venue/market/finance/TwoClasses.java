package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.ONE;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.share;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.times;

/** One month of the waterfall in {@code docs/finance/pools.md}, for a senior and a junior class, which is what the actors create. */
final class TwoClasses {
    private static final long YEAR_MONTHS = 12;

    /** Micros by class, senior first. */
    final long[] balances = new long[2];

    final long[] couponsDue = new long[2];

    /** What the sponsor, the senior class and the junior class get. */
    final long[] payouts = new long[3];

    final String regime;

    private final long performingMicros;
    private final long lostMicros;
    private long cashMicros;

    /** Pays what a pool has collected, from the state in which its last payment date left it. */
    TwoClasses(Doc pool, long collectedMicros, long performingMicros, long lostMicros) {
        this.performingMicros = performingMicros;
        this.lostMicros = lostMicros;
        cashMicros = collectedMicros;
        Doc last = pool.at("waterfall");
        Doc terms = pool.at("terms");
        take(0, share(last.get("performing"), terms.micros("fee"), YEAR_MONTHS * ONE));
        for (int rank = 0; rank < 2; rank++) {
            balances[rank] = last.get("balances/" + rank);
            couponsDue[rank] = last.get("interest_due/" + rank)
                    + share(balances[rank], terms.micros("tranches/" + rank + "/rate"), YEAR_MONTHS * ONE);
        }
        long firstMicros = last.get("initial");
        if (last.is("regime", "enforced")
                || lostMicros > times(firstMicros, terms.micros("enforcement_loss"))
                || cashMicros < couponsDue[0]) {
            regime = "enforced";
            for (int rank = 0; rank < 2; rank++) {
                payCoupon(rank);
                redeem(rank, cashMicros);
            }
        } else {
            regime = lostMicros > times(firstMicros, terms.micros("sequential_loss"))
                    ? "sequential"
                    : last.text("regime");
            payCovered(share(
                    performingMicros,
                    firstMicros + times(firstMicros, terms.micros("tranches/0/share")),
                    2 * firstMicros));
        }
        take(2, cashMicros);
    }

    /** The junior class gets its coupon only if the senior one will be no larger than a max. */
    private void payCovered(long maxSeniorMicros) {
        payCoupon(0);
        if (balances[0] - seniorPart(principalMicros(cashMicros - couponsDue[1])) > maxSeniorMicros) {
            redeem(0, balances[0] - maxSeniorMicros);
        }
        payCoupon(1);
        redeem(0, seniorPart(principalMicros(cashMicros)));
        redeem(1, principalMicros(cashMicros));
    }

    /** Principal brings the classes down to the performing loans. */
    private long principalMicros(long availableMicros) {
        return Math.max(0, Math.min(availableMicros, balances[0] + balances[1] - performingMicros));
    }

    private long seniorPart(long principalMicros) {
        long allMicros = balances[0] + balances[1];
        long soundMicros = allMicros - Math.clamp(allMicros - performingMicros - principalMicros, 0, lostMicros);
        return "pro_rata".equals(regime)
                ? share(principalMicros, Math.min(balances[0], soundMicros), soundMicros)
                : principalMicros;
    }

    private void payCoupon(int rank) {
        couponsDue[rank] -= take(rank + 1, couponsDue[rank]);
    }

    private void redeem(int rank, long micros) {
        balances[rank] -= take(rank + 1, Math.min(micros, balances[rank]));
    }

    private long take(int payee, long micros) {
        long paidMicros = Math.min(micros, cashMicros);
        payouts[payee] += paidMicros;
        cashMicros -= paidMicros;
        return paidMicros;
    }
}
