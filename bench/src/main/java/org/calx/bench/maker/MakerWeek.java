package org.calx.bench.maker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.index.ReferencePrices;
import org.calx.lab.demo.DemoConfig;
import org.calx.lab.demo.DemoKeys;
import org.calx.lab.demo.DemoMarket;
import org.calx.lab.demo.DemoPace;
import org.calx.lab.demo.DemoRoster;
import org.calx.maker.DayProfit;
import org.calx.maker.Decision;
import org.calx.maker.MakerSettings;
import org.calx.view.duty.DutyDay;

/**
 * Some business dates of the demo's market in one process under a clock of their own, as fast as they can be computed, with a maker of options.
 *
 * @param days what each whole date has brought
 * @param duties one for each product and whole date
 * @param keptDuties of them those that were kept
 * @param brokenLimits how often a limit was broken
 */
public record MakerWeek(List<DayProfit> days, int duties, int keptDuties, int brokenLimits) {
    private static final long STEP_NS = 4_000_000;
    private static final long START_NS = 1_785_000_000_000_000_000L;
    private static final double MICROS = 1e6;

    /** Runs so many whole dates. @param dayNs length of one */
    public static MakerWeek run(long seed, int days, long dayNs, MakerSettings settings) {
        long[] nowNs = {0};
        List<DayProfit> profits = new ArrayList<>();
        int[] broken = {0};
        Map<Integer, Map<String, Boolean>> keptByDay = new HashMap<>();
        InProcessExchange exchange = new InProcessExchange(() -> START_NS + nowNs[0]);
        DemoMarket market = new DemoMarket(
                (senderId, key) -> new SequencedClient(senderId, 1, key, exchange, exchange.feed(0)),
                ReferencePrices.builtIn(),
                new DemoRoster(List.of(), List.of(), DemoKeys.generate()),
                new DemoConfig(dayNs, seed, DemoConfig.DEFAULT.commandsPerSecond()),
                new DemoPace(dayNs),
                notice -> {},
                settings,
                told -> {
                    if (told instanceof Decision.DayEnded ended) {
                        profits.add(ended.profit());
                    } else if (told instanceof Decision.LimitChanged changed && changed.action() != null) {
                        broken[0]++;
                    }
                });
        // The first date begins in the middle and does not count.
        while (profits.size() <= days) {
            for (long endNs = nowNs[0] + dayNs / 50; nowNs[0] < endNs; ) {
                nowNs[0] += STEP_NS;
                market.doWork(nowNs[0]);
            }
            for (DutyDay day : market.makerDuties()) {
                keptByDay
                        .computeIfAbsent(day.businessDay, _ -> new HashMap<>())
                        .put(day.product.spec.code(), day.isKept());
            }
        }
        market.close();
        // Nor does the date that has just begun.
        List<Boolean> kept = profits.stream()
                .skip(1)
                .flatMap(day -> keptByDay.getOrDefault(day.businessDay(), Map.of()).values().stream())
                .toList();
        int keptDuties = (int) kept.stream().filter(each -> each).count();
        return new MakerWeek(profits.subList(1, profits.size()), kept.size(), keptDuties, broken[0]);
    }

    /** Money of each whole date. */
    public List<Double> profits() {
        return days.stream().map(day -> day.totalMicros() / MICROS).toList();
    }

    /** Mean of a date. */
    public double mean() {
        return profits().stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }

    /** Mean over the standard deviation between dates. */
    public double perRisk() {
        double mean = mean();
        double squares = profits().stream()
                .mapToDouble(each -> (each - mean) * (each - mean))
                .sum();
        return mean / Math.sqrt(squares / (days.size() - 1));
    }

    /** The greatest fall from what had been made before. */
    public double drawdown() {
        double sum = 0;
        double most = 0;
        double fall = 0;
        for (double profit : profits()) {
            sum += profit;
            most = Math.max(most, sum);
            fall = Math.max(fall, most - sum);
        }
        return fall;
    }
}
