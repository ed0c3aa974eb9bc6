package org.calx.maker;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.calx.maker.Limit.Kind;

/** The risk of one picture, as limits and rules name it. Each figure is computed when it is asked for, which must be before the next tick. */
final class Figures {
    private static final double MICROS = 1e6;
    private static final double NS_PER_MS = 1e6;

    /** The numbers that a rule's condition may name, all of them with decimals. */
    static final Map<String, ToDoubleFunction<Figures>> BY_NAME = byName();

    final Picture picture;
    final ChainValues chain;
    final DayProfit profit;
    private final RiskGrid grid;
    private final Conduct conduct;
    private final RealisedVolatility realised;
    private List<RiskGrid.Cell> cells;

    Figures(
            Picture picture,
            ChainValues chain,
            DayProfit profit,
            RiskGrid grid,
            Conduct conduct,
            RealisedVolatility realised) {
        this.picture = picture;
        this.chain = chain;
        this.profit = profit;
        this.grid = grid;
        this.conduct = conduct;
        this.realised = realised;
    }

    private static Map<String, ToDoubleFunction<Figures>> byName() {
        Map<String, ToDoubleFunction<Figures>> all = new TreeMap<>();
        for (Kind kind : EnumSet.range(Kind.THEORETICAL_LOSS, Kind.VOLATILITY_GAP)) {
            all.put(kind.word().replace('-', '_'), figures -> figures.of(kind));
        }
        for (Kind kind : EnumSet.range(Kind.AGE, Kind.REPLY)) {
            all.put(kind.word().replace('-', '_') + "_ms", figures -> figures.of(kind));
        }
        for (Greek greek : Greek.values()) {
            all.put(greek.word(), figures -> greek.held(figures.chain.months()));
        }
        all.put("position", figures -> figures.of(Kind.POSITION));
        all.put("month_delta", figures -> figures.of(Kind.DELTA));
        all.put("profit", figures -> figures.profit.totalMicros() / MICROS);
        all.put("fees", figures -> figures.picture.feesMicros() / MICROS);
        all.put("equity", figures -> figures.picture.equityMicros() / MICROS);
        return Collections.unmodifiableMap(all);
    }

    /** What a limit of this kind is compared with. */
    double of(Kind kind) {
        Vitals vitals = picture.vitals();
        return switch (kind) {
            case POSITION -> most(Figures::mostLots);
            case DELTA -> most(month -> Math.abs(month.deltaLots()));
            case GAMMA, VEGA, THETA, RHO, VANNA, VOLGA, CHARM, SPEED ->
                Math.abs(Greek.valueOf(kind.name()).held(chain.months()));
            case OWN -> throw new IllegalStateException("a user's Greek is known by its name");
            case LOSS -> -profit.totalMicros() / MICROS;
            case THEORETICAL_LOSS -> -profit.theoreticalMicros() / MICROS;
            case GRID_LOSS -> cells().stream().mapToDouble(cell -> -cell.gain()).reduce(0, Math::max);
            case PREMIUM ->
                overFunds(chain.months().stream().mapToDouble(Figures::premium).sum() * MICROS);
            case MARGIN -> overFunds(vitals.marginMicros());
            case MARGIN_CALL ->
                Math.max(0, of(Kind.GRID_LOSS) + (vitals.marginMicros() - vitals.fundsMicros()) / MICROS);
            case ORDER_RATE -> conduct.orderRate();
            case CANCEL_RATE -> conduct.cancelRate();
            case SELF_TRADES -> conduct.selfTrades();
            case MODEL_GAP -> most(SecondModel::gapTicks);
            case VOLATILITY_GAP -> most(realised::gapPoints);
            case AGE -> picture.ageNs() / NS_PER_MS;
            case ROUND_TRIP -> vitals.roundTripNs() / NS_PER_MS;
            case REPLY -> vitals.waitedNs() / NS_PER_MS;
        };
    }

    List<RiskGrid.Cell> cells() {
        if (cells == null) {
            cells = grid.cells(chain);
        }
        return cells;
    }

    /** Without funds anything is far too much. */
    private double overFunds(double micros) {
        return micros / Math.max(1, picture.vitals().fundsMicros());
    }

    private double most(ToDoubleFunction<MonthValues> figure) {
        return chain.months().stream().mapToDouble(figure).max().orElse(0);
    }

    private static double mostLots(MonthValues month) {
        return month.month().options().stream()
                .mapToLong(option -> Math.abs(option.holding().lots()))
                .max()
                .orElse(0);
    }

    private static double premium(MonthValues month) {
        double sum = 0;
        for (int i = 0; i < month.size(); i++) {
            sum += Math.max(0, month.option(i).holding().lots())
                    * month.values().price(i);
        }
        return sum * month.month().unitsPerLot();
    }
}
