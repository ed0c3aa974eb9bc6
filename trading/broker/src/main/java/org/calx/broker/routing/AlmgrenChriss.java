package org.calx.broker.routing;

/**
 * The schedule that minimises expected impact plus {@code riskAversion} times the variance of the cost (Almgren and
 * Chriss, "Optimal execution of portfolio transactions"). The unit of time is one step, and costs are per lot.
 *
 * @param volatility the standard deviation of a lot's value over one step
 * @param temporaryImpact what each lot of a step adds to the cost of that step's lots
 * @param permanentImpact what each lot adds to the cost of all later lots
 */
public record AlmgrenChriss(double volatility, double temporaryImpact, double permanentImpact, double riskAversion) {
    /** @throws IllegalArgumentException if the problem has no minimum */
    public AlmgrenChriss {
        if (temporaryImpact - permanentImpact / 2 <= 0) {
            throw new IllegalArgumentException("temporary_impact must be more than half of permanent_impact");
        }
    }

    /** The rate at which the remainder decays in each step. */
    public double kappa() {
        double excess = riskAversion * volatility * volatility / (2 * (temporaryImpact - permanentImpact / 2));
        return StrictMath.log1p(excess + StrictMath.sqrt(excess * (excess + 2)));
    }

    /** The share of the order that is left after a step. */
    public double shareLeft(int step, int steps) {
        double kappa = kappa();
        if (kappa == 0) {
            return 1 - (double) step / steps;
        }
        // The ratio of two sinh, written so that neither overflows.
        return StrictMath.exp(-kappa * step)
                * StrictMath.expm1(-2 * kappa * (steps - step))
                / StrictMath.expm1(-2 * kappa * steps);
    }
}
