package org.calx.index.methodology;

import java.util.DoubleSummaryStatistics;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The value of a panel under {@code calx-4}. Each provider keeps the premium over the index with which it first appeared. So the same
 * listings always give the same value, whatever was listed in between.
 */
final class FixedBase {
    /** Above one owner's weight in the smallest panel, so that no owner counts beyond the others. */
    private static final double WINSOR_SHARE = 0.25;

    private final Methodology rules;
    private final Map<String, Double> logPremiums = new HashMap<>();

    FixedBase(Methodology rules) {
        this.rules = rules;
    }

    /**
     * The logarithm of the day's value, which lies within the providers' prices.
     *
     * @param panel prices as they are listed
     * @param logFallback the value at which new providers join if too few known ones are left
     */
    double logValue(Panel panel, double logFallback) {
        DoubleSummaryStatistics range = panel.contributions().stream().mapToDouble(FixedBase::logPrice).summaryStatistics();
        Panel known = new Panel(panel.contributions().stream().filter(one -> logPremiums.containsKey(one.provider())).toList());
        double joinsAt = Math.clamp(known.groups() < rules.fewestContributors() ? logFallback : mean(known), range.getMin(), range.getMax());
        panel.contributions().forEach(one -> logPremiums.putIfAbsent(one.provider(), logPrice(one) - joinsAt));
        return Math.clamp(mean(panel), range.getMin(), range.getMax());
    }

    private double mean(Panel panel) {
        double[] weights = GroupWeights.of(panel.contributions(), rules);
        double[] values = panel.contributions().stream().mapToDouble(one -> logPrice(one) - logPremiums.get(one.provider())).toArray();
        double median = new WeightedSample(values, weights).median();
        Arrays.setAll(values, at -> Math.clamp(values[at], median - rules.moveLimit(), median + rules.moveLimit()));
        return new WeightedSample(values, weights).winsorisedMean(WINSOR_SHARE);
    }

    private static double logPrice(Contribution one) {
        return StrictMath.log(one.level());
    }
}
