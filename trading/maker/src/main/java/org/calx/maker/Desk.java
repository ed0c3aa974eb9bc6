package org.calx.maker;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a maker's trader sees of one picture. It never changes, so any thread may read it.
 *
 * @param today profit of the business date so far
 * @param rules names of those that hold
 * @param events likewise
 * @param flow null unless order flow is in shadow mode or armed
 */
public record Desk(
        List<DeskMonth> months,
        List<Gauge> limits,
        List<RiskGrid.Cell> grid,
        DayProfit today,
        List<String> rules,
        List<String> events,
        List<Decision.Proposed> proposals,
        FlowDesk flow) {

    /** A desk without order flow. */
    public Desk(
            List<DeskMonth> months,
            List<Gauge> limits,
            List<RiskGrid.Cell> grid,
            DayProfit today,
            List<String> rules,
            List<String> events,
            List<Decision.Proposed> proposals) {
        this(months, limits, grid, today, rules, events, proposals, null);
    }

    /**
     * A figure and its limit.
     *
     * @param most null if there is no limit
     * @param action likewise
     */
    public record Gauge(String name, double value, Double most, String action, boolean broken) {}

    /** Those with a limit first. */
    static List<Gauge> gauges(MakerSettings settings, LimitWatch watch, Figures figures) {
        List<Gauge> gauges = new ArrayList<>();
        Set<Limit.Kind> free = EnumSet.complementOf(EnumSet.of(Limit.Kind.OWN));
        for (Limit limit : settings.limits()) {
            free.remove(limit.kind());
            gauges.add(new Gauge(
                    limit.name(),
                    watch.value(limit, figures),
                    limit.most(),
                    limit.action().word(),
                    watch.isBroken(limit)));
        }
        Protection protection = figures.picture.protection();
        gauges.add(new Gauge(
                "protection",
                protection.usedPercent(),
                (double) Protection.FROZEN_PERCENT,
                Limit.Action.CANCEL.word(),
                protection.isFrozen()));
        free.forEach(kind -> gauges.add(new Gauge(kind.word(), figures.of(kind), null, null, false)));
        return gauges;
    }
}
