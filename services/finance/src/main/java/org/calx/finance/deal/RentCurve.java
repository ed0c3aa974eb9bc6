package org.calx.finance.deal;

import java.util.List;

/**
 * The expected rent of a GPU-hour.
 *
 * @param monthly forward prices of the coming months; may be empty
 * @param rent where the curve starts if there are none
 * @param decay the continuous yearly decline after the last forward price
 */
public record RentCurve(List<Double> monthly, double rent, double decay) {

    /** The rent so many years from now. */
    public double at(double years) {
        int month = (int) (years * 12);
        if (month < monthly.size()) {
            return monthly.get(month);
        }
        return (monthly.isEmpty() ? rent : monthly.getLast()) * Math.exp(-decay * (years - monthly.size() / 12.0));
    }

    /** The rent in the middle of a month, counted from 1. */
    public double inMonth(int month) {
        return at((month - 0.5) / 12);
    }

    /** The whole curve times a factor. */
    public RentCurve times(double factor) {
        return new RentCurve(monthly.stream().map(price -> price * factor).toList(), rent * factor, decay);
    }
}
