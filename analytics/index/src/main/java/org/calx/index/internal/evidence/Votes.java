package org.calx.index.internal.evidence;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The prices of one level of the hierarchy of inputs, each weighed by the independent parties behind it. The constants belong to
 * {@code calx-4} and never change.
 */
final class Votes {
    private static final double NO_WEIGHT_VOTES = 5;
    private static final double FULL_WEIGHT_VOTES = 15;
    private static final double ROUNDING = 1e-9;

    /**
     * One price.
     *
     * @param count how many independent parties it stands for
     * @param dailyGpuHours the mean volume behind it
     */
    record Vote(String seller, long priceMicros, double count, double dailyGpuHours) {}

    private final List<Vote> byPrice;
    private final double count;

    /** A seller's votes are scaled down to those of all others together, so that it never has a majority. */
    Votes(List<Vote> cast) {
        Map<String, Double> bySeller = cast.stream().collect(Collectors.toMap(Vote::seller, Vote::count, Double::sum));
        double all = cast.stream().mapToDouble(Vote::count).sum();
        byPrice = cast.stream()
                .map(vote -> new Vote(
                        vote.seller,
                        vote.priceMicros,
                        vote.count * Math.min(1, all / bySeller.get(vote.seller) - 1),
                        vote.dailyGpuHours))
                .filter(vote -> vote.count > ROUNDING)
                .sorted(Comparator.comparingLong(Vote::priceMicros))
                .toList();
        count = byPrice.stream().mapToDouble(Vote::count).sum();
    }

    /** The share of a fixing, from 0 to 1, that so many votes take from the lower levels. */
    static double weight(double count) {
        return Math.clamp((count - NO_WEIGHT_VOTES) / (FULL_WEIGHT_VOTES - NO_WEIGHT_VOTES), 0, 1);
    }

    /** The votes in all, to two decimals. */
    double count() {
        return Math.round(count * 100) / 100.0;
    }

    /** The count, unless it is within one vote of an earlier one. So a party that comes or goes alone changes no weight. */
    double countAfter(double earlier) {
        return Math.abs(count() - earlier) > 1 + ROUNDING ? count() : earlier;
    }

    int sellers() {
        return (int) byPrice.stream().map(Vote::seller).distinct().count();
    }

    /**
     * The price nearest to the given one that is within one vote of the weighted median. With a plain median, one small renter between
     * two equal camps would choose the fixing.
     */
    long medianMicros(long nearMicros) {
        return byPrice.isEmpty()
                ? nearMicros
                : Math.clamp(
                        nearMicros,
                        first(count / 2 - 1, byPrice).getLast().priceMicros,
                        first(count / 2 - 1, byPrice.reversed()).getLast().priceMicros);
    }

    /** The fewest GPU-hours a day that carry half of the votes, and so must be mispriced to move the median. */
    double decidingGpuHours() {
        return first(
                        count / 2,
                        byPrice.stream()
                                .sorted(Comparator.comparingDouble(vote -> vote.dailyGpuHours / vote.count))
                                .toList())
                .stream()
                .mapToDouble(Vote::dailyGpuHours)
                .sum();
    }

    /** The first that together have so many votes, and at least one. */
    private static List<Vote> first(double votes, List<Vote> ordered) {
        int size = 0;
        for (double sum = 0; size < ordered.size() && (size == 0 || sum < votes - ROUNDING); size++) {
            sum += ordered.get(size).count;
        }
        return ordered.subList(0, size);
    }
}
