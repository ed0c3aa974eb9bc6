package org.calx.app.fleet;

import java.nio.file.Path;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.fleet.health.FaultLog;
import org.calx.fleet.health.FaultReplay;
import org.calx.fleet.health.RiskBacktest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute faults}. */
@Command(
        name = "faults",
        description =
                "Replay a fleet's faults, and print the availability that buyers see, its cost, and how well faults were predicted.")
public final class FaultsCommand implements Runnable {
    private static final double DAY_MINUTES = 1_440;
    private static final int MAX_NODES = 10_000;

    @Parameters(paramLabel = "FILE", description = "CSV file with node, day and event (fault_start or fault_end).")
    private Path file;

    @Option(
            names = "--nodes",
            required = true,
            paramLabel = "N",
            description = "Nodes in the fleet, including those without faults.")
    private int nodes;

    @Option(names = "--spares", paramLabel = "N", description = "Nodes kept as spares (default: 0).")
    private int spares;

    @Option(
            names = "--replace-minutes",
            paramLabel = "N",
            description = "Downtime until a spare or repaired node runs a lease (default: ${DEFAULT-VALUE}).")
    private int replaceMinutes = 15;

    @Option(
            names = "--buy-in-minutes",
            paramLabel = "N",
            description = "Downtime until a node of another provider does (default: no buy-in).")
    private Integer buyInMinutes;

    @Option(
            names = "--buy-in-premium",
            paramLabel = "PERCENT",
            description = "How much dearer a bought-in node is (default: ${DEFAULT-VALUE}).")
    private int premiumPercent = 50;

    @Mixin
    private Figures figures;

    @Override
    public void run() {
        FaultLog log = FaultLog.read(file);
        if (nodes < log.faultedNodes() || nodes > MAX_NODES) {
            throw new UserError(
                    ExitCode.USAGE, "--nodes must be from the file's " + log.faultedNodes() + " to " + MAX_NODES);
        }
        if (spares < 0 || spares >= nodes) {
            throw new UserError(ExitCode.USAGE, "--spares must be from 0 to " + (nodes - 1));
        }
        if (replaceMinutes < 0 || premiumPercent < 0 || buyInMinutes != null && buyInMinutes < 0) {
            throw new UserError(ExitCode.USAGE, "minutes and the premium must not be negative");
        }
        double buyInDays = buyInMinutes == null ? Double.POSITIVE_INFINITY : buyInMinutes / DAY_MINUTES;
        FaultReplay.Result result = FaultReplay.run(
                log,
                nodes,
                new FaultReplay.Policy(spares, replaceMinutes / DAY_MINUTES, buyInDays, 1 + premiumPercent / 100.0));
        figures.put("availability", result.availability(), 6)
                .put("cost", result.cost(), 5)
                .put("spare_cost", result.spareCost(), 5)
                .put("buy_in_cost", result.buyInCost(), 5)
                .put("downtime_cost", result.downtimeCost(), 5);
        RiskBacktest backtest = new RiskBacktest(log, nodes);
        if (backtest.hasBothOutcomes()) {
            put("twin", backtest.twin());
            put("failed_lately", backtest.failedLately());
            put("recency", backtest.recency());
        }
        figures.print();
    }

    private void put(String predictor, RiskBacktest.Score score) {
        figures.put(predictor + "_auc", score.auc(), 4)
                .put(predictor + "_average_precision", score.averagePrecision(), 4);
    }
}
