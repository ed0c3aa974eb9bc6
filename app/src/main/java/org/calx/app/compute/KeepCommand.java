package org.calx.app.compute;

import static org.calx.app.UserError.require;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.fleet.internal.KeepReplay;
import org.calx.fleet.internal.KeepRule;
import org.calx.fleet.queue.Trace;
import org.calx.grid.cli.Keeper;
import org.calx.grid.client.RpcException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code calx compute keep}. */
@Command(
        name = "keep",
        description =
                "Hold GPUs as time passes: buy ahead, follow a queue or a forecast, and sell idle hours. With --trace, replay that instead.")
final class KeepCommand extends GridCall.Asking {
    static final int NODE_GPUS = 8;

    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int MAX_AHEAD_HOURS = 168;
    private static final int FORECAST_AHEAD_HOURS = 24;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "A GPU model such as H100, or CPU; not with --trace.")
    private String model;

    @Option(
            names = "--gpus",
            required = true,
            paramLabel = "N",
            description = "GPUs to hold; with --queue, --forecast or --trace, the maximum.")
    private int gpus;

    @Option(
            names = "--min-gpus",
            paramLabel = "N",
            description = "With --queue, --forecast or --trace: the minimum (default: 0).")
    private Integer minGpus;

    @Option(names = "--node-gpus", paramLabel = "N", description = "GPUs of one node (default: 8, or --gpus if less).")
    private Integer nodeGpus;

    @Option(names = "--max-price", required = true, paramLabel = "PRICE", description = "Highest price of a GPU-hour.")
    private BigDecimal maxPrice;

    @Option(
            names = "--sell-price",
            paramLabel = "PRICE",
            description = "What is asked for idle hours (default: four fifths of their cost).")
    private BigDecimal sellPrice;

    @Option(
            names = "--ahead",
            defaultValue = "1",
            paramLabel = "HOURS",
            description = "Whole hours to buy ahead (default: 1, or 24 with --forecast).")
    private int ahead;

    @Spec
    private CommandSpec command;

    @Option(
            names = "--budget",
            paramLabel = "AMOUNT",
            description = "Buy nothing that takes what is billed and held in a UTC month above this.")
    private BigDecimal budget;

    @Option(
            names = "--queue",
            paramLabel = "FILE",
            description = "A file with the number of GPUs that running and waiting jobs need, read every minute.")
    private Path queue;

    @Option(
            names = "--forecast",
            paramLabel = "FILE",
            description =
                    "A table of the gpus that past hours have needed, read every hour. Their forecast is bought ahead.")
    private Path history;

    @Option(names = "--once", description = "Take one step and exit.")
    private boolean once;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Replay a job trace, without a venue, against a reservation and on-demand.")
    private Path trace;

    @Option(
            names = "--reserved-price",
            paramLabel = "PRICE",
            description = "With --trace: the price of the reservation (default: --max-price).")
    private BigDecimal reservedPrice;

    @Option(
            names = "--on-demand-price",
            paramLabel = "PRICE",
            description = "With --trace: the on-demand price (default: --max-price).")
    private BigDecimal onDemandPrice;

    private Map<Long, Long> forecastGpus = Map.of();
    private long nextForecastS;

    /** One way of buying, replayed. @param cost with every offered hour sold */
    record Outcome(
            String policy,
            long gpuHours,
            long offeredGpuHours,
            long cost,
            long costIfUnsold,
            long meanWaitS,
            long maxWaitS) {}

    @Override
    void run() {
        KeepRule rule = rule();
        if (trace != null) {
            replay(rule);
            return;
        }
        long queuedGpus = queuedGpus();
        Keeper keeper = keeper(
                new Keeper.Terms(model, rule, maxPrice, Optional.ofNullable(sellPrice), Optional.ofNullable(budget)));
        keeper.confirm();
        Keeper.Step first = keeper.step(queuedGpus, this::forecast);
        exitCode = first.heldGpus() < first.wantedGpus() ? ExitCode.FAILED : ExitCode.OK;
        while (!once && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(STEP_NS);
            try {
                queuedGpus = queuedGpus();
            } catch (UserError e) {
                System.err.println("calx: " + e.getMessage() + "; going on with " + queuedGpus);
            }
            try {
                keeper.step(queuedGpus, this::forecast);
            } catch (RpcException e) {
                if (!e.isTransient()) {
                    throw e;
                }
                System.err.println("calx: " + e.getMessage() + "; trying again in a minute");
            }
        }
    }

    /** Once a forecast exists, a file that cannot be used leaves it in place, so nothing is bought beyond it. */
    private Map<Long, Long> forecast(long nowS) {
        if (history != null && nowS >= nextForecastS) {
            nextForecastS = KeepRule.nextHourS(nowS);
            try {
                forecastGpus = new DemandForecast(history, rule(), note -> System.err.println("calx: " + note))
                        .gpusByHour(nowS);
            } catch (UserError e) {
                if (forecastGpus.isEmpty()) {
                    throw e;
                }
                System.err.println("calx: " + e.getMessage() + "; going on with the last forecast");
            }
        }
        return forecastGpus;
    }

    private KeepRule rule() {
        boolean follows = queue != null || trace != null || history != null;
        boolean isAheadGiven = command.commandLine().getParseResult().hasMatchedOption("--ahead");
        int aheadHours = history == null || isAheadGiven ? ahead : FORECAST_AHEAD_HOURS;
        require(trace == null || history == null, "give --trace or --forecast, not both");
        require(trace != null || model != null, "--model is missing");
        require(
                trace == null || model == null && queue == null && budget == null && !once,
                "--trace takes no --model, --queue, --budget or --once");
        require(
                trace != null || reservedPrice == null && onDemandPrice == null,
                "--reserved-price and --on-demand-price need --trace");
        require(follows || minGpus == null, "--min-gpus needs --queue, --forecast or --trace");
        require(
                Stream.of(maxPrice, sellPrice, budget, reservedPrice, onDemandPrice)
                        .allMatch(amount -> amount == null || amount.signum() >= 0),
                "prices and the budget must not be negative");
        require(aheadHours >= 1 && aheadHours <= MAX_AHEAD_HOURS, "--ahead must be from 1 to " + MAX_AHEAD_HOURS);
        int node = Objects.requireNonNullElse(nodeGpus, Math.min(gpus, NODE_GPUS));
        int min = follows ? Objects.requireNonNullElse(minGpus, 0) : gpus;
        require(
                gpus > 0 && node > 0 && min >= 0 && min <= gpus,
                "--gpus and --node-gpus must be above 0, and --min-gpus from 0 to --gpus");
        require(
                gpus % node == 0 && min % node == 0,
                "--gpus and --min-gpus must be whole nodes of " + node + "; see --node-gpus");
        return new KeepRule(min, gpus, node, aheadHours);
    }

    private long queuedGpus() {
        try {
            String text = queue == null ? "0" : Files.readString(queue).strip();
            require(text.matches("\\d{1,9}"), queue + " must hold one whole number of GPUs");
            return Long.parseLong(text);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, "cannot read " + queue + ": " + e, e);
        }
    }

    private void replay(KeepRule rule) {
        Trace all = Trace.read(trace);
        Trace jobs = all.fitting(gpus);
        require(!jobs.jobs().isEmpty(), "no job of " + trace + " fits " + gpus + " GPUs");
        List<Outcome> outcomes = List.of(
                outcome("keep", KeepReplay.of(jobs, rule), maxPrice),
                outcome("reserved", KeepReplay.reserved(jobs, gpus), reservedPrice),
                outcome("on-demand", KeepReplay.onDemand(jobs), onDemandPrice));
        int rejected = all.jobs().size() - jobs.jobs().size();
        String format = "%-10s%12s%12s%14s%14s%12s%12s%n";
        terminal()
                .result(
                        Map.of("policies", outcomes, "jobs", jobs.jobs().size(), "rejected_jobs", rejected),
                        () -> format.formatted(
                                        "POLICY", "GPU-HOURS", "OFFERED", "COST", "IF UNSOLD", "MEAN WAIT", "MAX WAIT")
                                + outcomes.stream()
                                        .map(each -> format.formatted(
                                                each.policy,
                                                each.gpuHours,
                                                each.offeredGpuHours,
                                                each.cost,
                                                each.costIfUnsold,
                                                each.meanWaitS,
                                                each.maxWaitS))
                                        .collect(Collectors.joining())
                                + "%d jobs; %d larger than --gpus are left out. Waits are in seconds. Prices are constant, and the market never runs out."
                                        .formatted(jobs.jobs().size(), rejected));
    }

    /** A replay's costs are estimates, and no money moves. */
    private Outcome outcome(String policy, KeepReplay.Result result, BigDecimal ownPrice) {
        double cost = result.boughtGpuHours()
                * Objects.requireNonNullElse(ownPrice, maxPrice).doubleValue();
        double income = result.offeredGpuHours()
                * (sellPrice == null ? maxPrice.doubleValue() * KeepRule.SELL_PERCENT / 100 : sellPrice.doubleValue());
        return new Outcome(
                policy,
                Math.round(result.boughtGpuHours()),
                Math.round(result.offeredGpuHours()),
                Math.round(cost - income),
                Math.round(cost),
                Math.round(result.meanWaitS()),
                Math.round(result.maxWaitS()));
    }
}
