package org.calx.finance.deal;

import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * A fleet, its loan, and month futures sold at today's forward prices for every month of the loan.
 *
 * @param hedgeLots lots of 730 GPU-hours sold for each month
 * @param marginShare initial margin as a share of the futures' value
 */
public record Deal(Fleet fleet, Loan loan, int hedgeLots, double marginShare) {

    /** Debt service cover in a month if all rents turn out at this multiple of today's curve. */
    public double cover(int month, double rentFactor, boolean hedged) {
        double hedgeGain = hedged ? hedgedValue(month) * (1 - rentFactor) : 0;
        return (fleet.withRentTimes(rentFactor).monthlyCash(month) + hedgeGain)
                / loan.instalment().doubleValue();
    }

    /** The lowest {@link #cover} of any month. */
    public double lowestCover(double rentFactor, boolean hedged) {
        return overMonths(month -> cover(month, rentFactor, hedged)).min().orElseThrow();
    }

    /** The rent at which the unhedged cover has this value. */
    public double breakEvenRent(double cover) {
        double neededPerHour = cover * loan.instalment().doubleValue() / fleet.gpus() / Fleet.MONTH_HOURS;
        return (neededPerHour + fleet.runningCost()) / fleet.soldShare();
    }

    /** The largest loan on these terms that meets the sizing cover in every month. */
    public double maxDebt() {
        return Math.max(0, overMonths(fleet::monthlyCash).min().orElseThrow())
                / loan.sizingCover()
                * loan.annuityFactor().doubleValue();
    }

    public double initialMargin() {
        return marginShare * overMonths(this::hedgedValue).sum();
    }

    /** The variation margin that is due at once if the whole curve rises by this share. */
    public double variationCall(double rise) {
        return rise * overMonths(this::hedgedValue).sum();
    }

    private double hedgedValue(int month) {
        return (double) hedgeLots * Fleet.MONTH_HOURS * fleet.rents().inMonth(month);
    }

    private DoubleStream overMonths(IntToDoubleFunction figure) {
        return IntStream.rangeClosed(1, loan.months()).mapToDouble(figure);
    }
}
