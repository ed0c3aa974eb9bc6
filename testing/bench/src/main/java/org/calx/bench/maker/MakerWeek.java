package org.calx.bench.maker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.cluster.InProcessExchange;
import org.calx.index.ReferencePrices;
import org.calx.lab.demo.Connector;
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
 * @param brokenLimits how often a limit was broken
 */
public record MakerWeek(List<DayProfit> days, List<Duty> duties, int brokenLimits) {
    /** How far one was kept. @param timeShare 0 to 1 @param requests that were answered or missed */
    public record Duty(boolean isKept, double timeShare, int requests, int answers) {
        private Duty(DutyDay day) {
            this(day.isKept(), (double) day.quotedNs() / day.owedNs(), day.requests(), day.answers());
        }
    }

    private static final long STEP_NS = 4_000_000;
    private static final long START_NS = 1_785_000_000_000_000_000L;
    private static final double MICROS = 1e6;

    /** Runs so many whole dates. @param dayNs length of one */
    public static MakerWeek run(long seed, int days, long dayNs, MakerSettings settings, DutyTrial trial) {
        long[] nowNs = {0};
        List<DayProfit> profits = new ArrayList<>();
        int[] broken = {0};
        Set<DutyDay> duties = new LinkedHashSet<>();
        Map<Integer, ExchangeClient> clients = new HashMap<>();
        InProcessExchange exchange = new InProcessExchange(() -> START_NS + nowNs[0]);
        Connector connector = (senderId, key) -> clients.computeIfAbsent(
                senderId, _ -> new SequencedClient(senderId, 1, key, exchange, exchange.feed(0)));
        DemoMarket market = new DemoMarket(
                connector,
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
        try (market;
                Asker asker = new Asker(connector.connect(Asker.VISITOR, null), seed)) {
            ExchangeClient operator = clients.get(DemoRoster.OPERATOR_SENDER);
            // The first date begins in the middle and does not count; the trial's terms hold from the next opening.
            while (profits.size() <= days) {
                nowNs[0] += STEP_NS;
                market.doWork(nowNs[0]);
                if (asker.isDue(nowNs[0])) {
                    List<DutyDay> today = market.makerDuties();
                    for (DutyDay day : today) {
                        if (duties.add(day) && !day.terms.equals(trial.of(day.terms))) {
                            operator.setMakerDuty(trial.of(day.terms));
                        }
                    }
                    asker.ask(today, nowNs[0]);
                }
            }
        }
        return of(profits.subList(1, profits.size()), duties, broken[0]);
    }

    private static MakerWeek of(List<DayProfit> whole, Set<DutyDay> duties, int brokenLimits) {
        List<Duty> counted = duties.stream()
                .filter(day -> whole.stream().anyMatch(profit -> profit.businessDay() == day.businessDay))
                .map(Duty::new)
                .toList();
        return new MakerWeek(whole, counted, brokenLimits);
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
