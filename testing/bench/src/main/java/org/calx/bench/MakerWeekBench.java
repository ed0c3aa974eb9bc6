package org.calx.bench;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.calx.bench.maker.DutyTrial;
import org.calx.bench.maker.MakerWeek;
import org.calx.lab.demo.DemoMarket;
import org.calx.maker.DayProfit;
import org.calx.maker.InventoryQuotes;
import org.calx.maker.MakerSettings;
import org.calx.maker.Parameters;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench maker-week}: the market maker beside one with quotes of a fixed width and the same hedger, in the demo's market. */
@Command(
        name = "maker-week",
        mixinStandardHelpOptions = true,
        description = "The market maker's P&L over a week of the demo market, versus fixed-width quotes.")
final class MakerWeekBench implements Callable<Integer> {
    private static final double NS = 1e9;
    private static final double HOUR = 3_600;
    private static final double MICROS = 1e6;
    private static final Set<String> HEDGER_KEYS = Set.of("hedge-band-lots", "hedge-slip-ticks", "month-band-lots");

    /** Quotes that know neither vega nor what is held. */
    private static final InventoryQuotes NO_INVENTORY = new InventoryQuotes(1e-6, 0, 1, 1e6);

    @Option(names = "--seeds", description = "Number of simulated markets (default: ${DEFAULT-VALUE}).")
    private int seeds = 10;

    @Option(names = "--first-seed", description = "Seed of the first market (default: ${DEFAULT-VALUE}).")
    private int firstSeed = 1;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a market maker parameter; hedging parameters apply to both makers.")
    private Map<String, String> parameters = new HashMap<>();

    @Option(names = "--no-peer", description = "Run without the fixed-width maker.")
    private boolean alone;

    @Option(names = "--days", description = "Full business dates per market, at least 2 (default: ${DEFAULT-VALUE}).")
    private int days = 5;

    @Option(names = "--day", description = "Seconds per business date (default: ${DEFAULT-VALUE}).")
    private double daySeconds = 20;

    @Option(
            names = "--half-ticks",
            description = "Distance of the fixed quotes from the value (default: ${DEFAULT-VALUE}).")
    private int halfTicks = 3;

    @Option(
            names = "--least-half-ticks",
            description = "The market maker's min half-spread (default: its usual setting).")
    private Integer leastHalfTicks;

    @Option(names = "--hedge-cost", description = "The market maker's min half-spread (default: its usual setting).")
    private Double hedgeCost;

    @Option(names = "--duty-ticks", description = "Max spread of the quoting obligation (default: the demo's).")
    private int dutyTicks;

    @Option(names = "--answer", description = "Seconds allowed to answer an RFQ (default: ${DEFAULT-VALUE}).")
    private double answerSeconds = 0.1;

    @Option(names = "--shown", description = "Seconds that an RFQ response must rest (default: ${DEFAULT-VALUE}).")
    private double shownSeconds = 1.5;

    @Override
    public Integer call() {
        if (dutyTicks < 0
                || !(answerSeconds >= 0.001 && answerSeconds <= HOUR)
                || !(shownSeconds >= 0 && shownSeconds <= HOUR)) {
            throw new IllegalArgumentException(
                    "--duty-ticks must be 0 or more, --answer 0.001 to 3600, --shown 0 to 3600");
        }
        MakerSettings usual = DemoMarket.usualMaker();
        MakerSettings tried = Parameters.change(
                usual.withDistance(
                        usual.inventory(),
                        leastHalfTicks == null ? usual.leastHalfTicks() : leastHalfTicks,
                        hedgeCost == null ? usual.hedgeCost() : hedgeCost),
                parameters);
        Map<String, String> hedger = Parameters.of(tried);
        hedger.keySet().retainAll(HEDGER_KEYS);
        MakerSettings plain = Parameters.change(MakerSettings.usual(usual.products()), hedger)
                .withDistance(NO_INVENTORY, halfTicks, 0);
        List<MakerWeek> ours = weeks("ours", tried);
        summary("ours", ours);
        if (!alone) {
            List<MakerWeek> fixed = weeks("fixed-width", plain);
            summary("fixed-width", fixed);
            long better = IntStream.range(0, seeds)
                    .filter(i -> ours.get(i).perRisk() > fixed.get(i).perRisk())
                    .count();
            System.out.println(line("both").put("seeds", seeds).put("oursBetterPerRisk", better));
        }
        return 0;
    }

    /** Markets share nothing and have clocks of their own, so they run side by side. */
    private List<MakerWeek> weeks(String name, MakerSettings settings) {
        return IntStream.range(firstSeed, firstSeed + seeds)
                .parallel()
                .mapToObj(seed -> week(name, seed, settings))
                .toList();
    }

    private MakerWeek week(String name, int seed, MakerSettings settings) {
        DutyTrial trial = new DutyTrial(dutyTicks, (long) (answerSeconds * NS), (long) (shownSeconds * NS));
        MakerWeek week = MakerWeek.run(seed, days, (long) (daySeconds * NS), settings, trial);
        System.out.println(line(name)
                .put("seed", seed)
                .put("profits", week.profits().stream().mapToDouble(Math::rint).toArray())
                .put("perRisk", round(week.perRisk()))
                .put("drawdown", Math.rint(week.drawdown()))
                .put("duties", duties(week.duties()))
                .put("brokenLimits", week.brokenLimits()));
        return week;
    }

    private void summary(String name, List<MakerWeek> weeks) {
        System.out.println(line(name)
                .put("seeds", seeds)
                .put("days", days)
                .put("profitOfDay", spread(weeks, MakerWeek::mean))
                .put("perRisk", spread(weeks, MakerWeek::perRisk))
                .put("drawdown", spread(weeks, MakerWeek::drawdown))
                .put("parts", parts(weeks))
                .put("lostWeeks", weeks.stream().filter(week -> week.mean() < 0).count())
                .put(
                        "duties",
                        duties(weeks.stream()
                                .flatMap(week -> week.duties().stream())
                                .toList()))
                .put(
                        "brokenLimits",
                        weeks.stream().mapToInt(MakerWeek::brokenLimits).sum()));
    }

    /** Shares are per cent: of all, and of the worst product and date. */
    private static JsonLine duties(List<MakerWeek.Duty> duties) {
        var time = duties.stream().mapToDouble(MakerWeek.Duty::timeShare).summaryStatistics();
        int requests = duties.stream().mapToInt(MakerWeek.Duty::requests).sum();
        int answers = duties.stream().mapToInt(MakerWeek.Duty::answers).sum();
        double leastAnswered = duties.stream()
                .filter(duty -> duty.requests() > 0)
                .mapToDouble(duty -> (double) duty.answers() / duty.requests())
                .min()
                .orElse(1);
        return new JsonLine()
                .put("owed", duties.size())
                .put("kept", duties.stream().filter(MakerWeek.Duty::isKept).count())
                .put("timePercent", round(100 * time.getAverage()))
                .put("leastTimePercent", round(100 * time.getMin()))
                .put("requests", requests)
                .put("answers", answers)
                .put("leastAnsweredPercent", round(100 * leastAnswered));
    }

    /** Mean and standard deviation of each part of the profit, over all dates of all seeds. */
    private static JsonLine parts(List<MakerWeek> weeks) {
        Map<String, ToLongFunction<DayProfit>> parts = new LinkedHashMap<>();
        parts.put("total", DayProfit::totalMicros);
        parts.put("trades", DayProfit::tradesMicros);
        parts.put("hedging", DayProfit::hedgingMicros);
        parts.put("fees", DayProfit::feesMicros);
        parts.put("delta", DayProfit::deltaMicros);
        parts.put("gammaAndTheta", day -> day.gammaMicros() + day.thetaMicros());
        parts.put("vega", DayProfit::vegaMicros);
        parts.put("rest", DayProfit::restMicros);
        JsonLine line = new JsonLine();
        parts.forEach((name, part) -> {
            double[] money = weeks.stream()
                    .flatMap(week -> week.days().stream())
                    .mapToDouble(day -> part.applyAsLong(day) / MICROS)
                    .toArray();
            double mean = Arrays.stream(money).average().orElse(0);
            double squares = Arrays.stream(money)
                    .map(each -> (each - mean) * (each - mean))
                    .sum();
            line.put(name, new double[] {Math.rint(mean), Math.rint(Math.sqrt(squares / (money.length - 1)))});
        });
        return line;
    }

    private static JsonLine line(String name) {
        return new JsonLine().put("bench", "maker-week").put("maker", name);
    }

    private static JsonLine spread(List<MakerWeek> weeks, ToDoubleFunction<MakerWeek> figure) {
        var figures = weeks.stream().mapToDouble(figure).summaryStatistics();
        return new JsonLine()
                .put("mean", round(figures.getAverage()))
                .put("least", round(figures.getMin()))
                .put("most", round(figures.getMax()));
    }

    private static double round(double figure) {
        return Math.round(100 * figure) / 100.0;
    }
}
