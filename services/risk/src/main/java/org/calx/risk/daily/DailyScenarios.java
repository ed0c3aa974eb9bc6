package org.calx.risk.daily;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.calx.model.InstrumentKind;
import org.calx.model.OptionType;
import org.calx.model.ProductClass;
import org.calx.model.RiskRules;
import org.calx.risk.stress.FactorShift;
import org.calx.risk.stress.HypotheticalScenarios;
import org.calx.risk.stress.StressScenario;
import org.calx.risk.tail.ShiftKind;
import org.calx.view.InstrumentView;
import org.calx.view.MonthDays;
import org.calx.view.ProductView;

/** The scenarios of the daily stress test. Their sizes are assumptions, which {@code docs/operating/daily-risk.md} lists. */
final class DailyScenarios {
    private static final int HISTORICAL_SCENARIOS = 20;
    private static final double SCAN_RANGES = 3;
    private static final int NEAR_DAYS = 62;
    private static final double MICROS = 1e6;

    /** @param shift the relative move of a future's open days */
    record Scenario(String name, StressScenario.Source source, ToDoubleFunction<InstrumentView> shift) {
        /** The moves of these instruments, by symbol. An option keeps its time value, as in the default drill. */
        StressScenario on(List<InstrumentView> instruments) {
            return new StressScenario(
                    name,
                    source,
                    instruments.stream()
                            .map(each ->
                                    new FactorShift(each.spec.symbol(), ShiftKind.ABSOLUTE, moveMicros(each) / MICROS))
                            .toList());
        }

        private long moveMicros(InstrumentView instrument) {
            InstrumentView future = instrument.underlying();
            if (future == null) {
                double share = isPower(instrument)
                        ? shift.applyAsDouble(instrument)
                        : Math.max(-1, shift.applyAsDouble(instrument));
                double open = instrument.spec.kind() == InstrumentKind.MONTH_FUTURE
                        ? MonthDays.of(instrument).openShare()
                        : 1;
                return Math.round(share * Math.abs(instrument.markMicros()) * open);
            }
            OptionType type = instrument.spec.option().type();
            long strikeMicros = instrument.spec.option().strikeMicros();
            return type.intrinsic(future.markMicros() + moveMicros(future), strikeMicros)
                    - type.intrinsic(future.markMicros(), strikeMicros);
        }
    }

    private DailyScenarios() {}

    /** The built-in scenarios of {@code calx stress}, and 14 that apply to any venue's products. */
    static List<Scenario> hypothetical(int today, ToLongFunction<ProductView> scanBps) {
        List<Scenario> all = new ArrayList<>();
        for (StressScenario named : HypotheticalScenarios.builtIn()) {
            all.add(new Scenario(named.name(), named.source(), future -> named.moves(
                            List.of(factor(future)), new double[] {1}, 1)[0]));
        }
        Predicate<InstrumentView> isNear = future -> future.spec.lastTradingDay() - today < NEAR_DAYS;
        add(all, "compute-shortage", "compute-glut", 0.5, future -> isPower(future) ? 0 : 1);
        add(all, "power-up", "power-down", 0.6, future -> isPower(future) ? 1 : 0);
        add(
                all,
                "three-ranges-up",
                "three-ranges-down",
                SCAN_RANGES,
                future -> (double) scanBps.applyAsLong(future.product) / RiskRules.UNIT_BPS);
        add(all, "near-months-up", "near-months-down", 0.3, future -> isNear.test(future) ? 1 : 0);
        add(all, "far-months-up", "far-months-down", 0.3, future -> isNear.test(future) ? 0 : 1);
        add(all, "spark-spread-widens", "spark-spread-narrows", 0.3, future -> isPower(future) ? -1 : 1);
        add(
                all,
                "products-diverge",
                "products-diverge-reversed",
                0.2,
                future -> future.spec.productId() % 2 == 0 ? 1 : -1);
        return all;
    }

    /** The built-in scenarios know power by one name. */
    private static String factor(InstrumentView future) {
        return isPower(future) ? "POWER" : future.product.spec.code();
    }

    private static void add(
            List<Scenario> all, String up, String down, double size, ToDoubleFunction<InstrumentView> weight) {
        all.add(new Scenario(up, StressScenario.Source.HYPOTHETICAL, future -> size * weight.applyAsDouble(future)));
        all.add(new Scenario(down, StressScenario.Source.HYPOTHETICAL, future -> -size * weight.applyAsDouble(future)));
    }

    /** The close-out periods of the venue's own history in which a product moved most, with what all products did in them. */
    static List<Scenario> historical(Map<ProductView, List<ProductDay>> histories, int closeOutDays) {
        Map<Integer, Map<ProductView, Double>> byDay = new TreeMap<>();
        histories.forEach((product, days) -> IntStream.range(0, days.size() - closeOutDays)
                .forEach(at -> MarginBacktest.move(days, at, closeOutDays)
                        .ifPresent(move -> byDay.computeIfAbsent(days.get(at).day(), _ -> new HashMap<>())
                                .put(product, move))));
        return byDay.keySet().stream()
                .sorted(Comparator.comparingDouble(day -> -byDay.get(day).values().stream()
                        .mapToDouble(Math::abs)
                        .max()
                        .orElse(0)))
                .limit(HISTORICAL_SCENARIOS)
                .map(day -> new Scenario(
                        "after " + LocalDate.ofEpochDay(day), StressScenario.Source.HISTORICAL, future -> byDay.get(day)
                                .getOrDefault(future.product, 0.0)))
                .toList();
    }

    private static boolean isPower(InstrumentView instrument) {
        return instrument.product.spec.productClass() == ProductClass.POWER;
    }
}
