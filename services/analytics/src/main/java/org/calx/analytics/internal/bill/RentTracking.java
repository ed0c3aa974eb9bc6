package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.service.method.Field;

/** How an index has followed a series of rents. Shares are fractions, so 0.5 is 50 %. */
public record RentTracking(
        @Field("The days that have both a rent and a fixing.")
        int days,

        @Field("The rent's change from the first of them to the last, as a share.")
        BigDecimal rentChange,

        @Field("The index's change, likewise.") BigDecimal indexChange,

        @Field("The share of the rent's change that a hedge has paid; absent if the rent has changed by less than 5 %.")
        Optional<BigDecimal> recovered,

        @Field("The mean distance of a hedged hour's cost from its median, as a share of the mean rent.")
        BigDecimal error,

        @Field(
                "Whether the error is above 5 %, or a hedged hour's cost has changed by more than 10 % of the first rent.")
        boolean poor) {
    private static final double MIN_CHANGE = 0.05;
    private static final double MAX_ERROR = 0.05;
    private static final double MAX_DRIFT = 0.10;
    private static final int DIGITS = 4;

    /** Compares the periods in which both have a price above 0; empty with fewer than two. */
    public static <T extends Comparable<? super T>> Optional<RentTracking> of(
            Map<T, Double> rents, Map<T, Double> index) {
        List<T> periods = rents.keySet().stream()
                .filter(each -> rents.get(each) > 0 && index.getOrDefault(each, 0.0) > 0)
                .sorted()
                .toList();
        if (periods.size() < 2) {
            return Optional.empty();
        }
        double[] gaps = periods.stream()
                .mapToDouble(each -> rents.get(each) - index.get(each))
                .sorted()
                .toArray();
        double error = Arrays.stream(gaps)
                        .map(gap -> Math.abs(gap - gaps[gaps.length / 2]))
                        .sum()
                / periods.stream().mapToDouble(rents::get).sum();
        double firstRent = rents.get(periods.getFirst());
        double firstIndex = index.get(periods.getFirst());
        double rentMove = rents.get(periods.getLast()) - firstRent;
        double indexMove = index.get(periods.getLast()) - firstIndex;
        return Optional.of(new RentTracking(
                periods.size(),
                Planner.round(rentMove / firstRent, DIGITS),
                Planner.round(indexMove / firstIndex, DIGITS),
                Math.abs(rentMove) < MIN_CHANGE * firstRent
                        ? Optional.empty()
                        : Optional.of(Planner.round(indexMove / rentMove, DIGITS)),
                Planner.round(error, DIGITS),
                error > MAX_ERROR || Math.abs(rentMove - indexMove) > MAX_DRIFT * firstRent));
    }
}
