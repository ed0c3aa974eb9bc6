package org.calx.finance.deal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * A loan repaid in equal monthly instalments.
 *
 * @param rate per year; a month's rate is a twelfth of it
 * @param minCover the covenant: the lowest permitted ratio of cash to instalment (DSCR)
 * @param sizingCover the ratio that the lender requires in every projected month
 */
public record Loan(BigDecimal principal, BigDecimal rate, int months, double minCover, double sizingCover) {
    private static final int CENTS = 2;

    /** A month's payment, and the balance after it. */
    public record Instalment(int month, BigDecimal interest, BigDecimal redemption, BigDecimal balance) {
        /** Interest and redemption together. */
        public BigDecimal payment() {
            return interest.add(redemption);
        }
    }

    private BigDecimal monthlyRate() {
        return rate.divide(BigDecimal.valueOf(12), MathContext.DECIMAL128);
    }

    /** The present value of 1 paid at the end of each month. */
    BigDecimal annuityFactor() {
        if (rate.signum() == 0) {
            return BigDecimal.valueOf(months);
        }
        BigDecimal discount = BigDecimal.ONE.add(monthlyRate()).pow(-months, MathContext.DECIMAL128);
        return BigDecimal.ONE.subtract(discount).divide(monthlyRate(), MathContext.DECIMAL128);
    }

    /** Rounded to cents. */
    public BigDecimal instalment() {
        return principal.divide(annuityFactor(), CENTS, RoundingMode.HALF_EVEN);
    }

    /** Each amount is rounded to cents, and the last payment settles what remains. */
    public List<Instalment> schedule() {
        List<Instalment> schedule = new ArrayList<>();
        BigDecimal instalment = instalment();
        BigDecimal balance = principal;
        for (int month = 1; month <= months; month++) {
            BigDecimal interest = balance.multiply(monthlyRate()).setScale(CENTS, RoundingMode.HALF_EVEN);
            BigDecimal redemption =
                    month == months ? balance : instalment.subtract(interest).min(balance);
            balance = balance.subtract(redemption);
            schedule.add(new Instalment(month, interest, redemption, balance));
        }
        return schedule;
    }
}
