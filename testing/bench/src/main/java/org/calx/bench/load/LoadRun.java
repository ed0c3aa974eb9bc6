package org.calx.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.event.ExchangeEvent;
import org.calx.bench.neighbour.Program;
import org.calx.cluster.ClusterNode;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.SenderRole;

/** One run on a node's folder, which it changes: the phases follow each other while the orders go on. */
public final class LoadRun {
    /** The day runner's pause between two steps. */
    private static final Duration STEP_PAUSE = Duration.ofMillis(25);

    /** A phase lasts this much longer than its job, so that it includes the orders that queue behind it. */
    private static final Duration AFTERMATH = Duration.ofMillis(500);

    private static final int INTEREST_JOB = 0;
    private static final int IMAGE_COMMANDS_AT_ONCE = 250;

    /** What the venue does beside the orders, in this order. */
    public enum Phase {
        STEADY,
        /** Each held future gets a new mark every second. */
        MARKS,
        SNAPSHOT,
        /** The held market closes and all its futures are settled; the margin calls follow. */
        SETTLEMENT,
        INTEREST,
        /** A state image runs in the event stream, as it does periodically. */
        IMAGE,
        /** New processes start; it lasts until all are ready. It is last, since the service's key makes the operator need one too. */
        JOIN
    }

    /**
     * How to run.
     *
     * @param phaseTime of the phases that do not end by themselves
     * @param blocking whether snapshot, settlements and interest are one command each, as on a small venue
     */
    public record Settings(
            int rate,
            Duration warmup,
            Duration phaseTime,
            Set<Phase> phases,
            Set<Joiner> joiners,
            boolean blocking,
            List<String> nodeJvm,
            List<String> gatewayJvm) {}

    /** The orders that were due in a phase, and the cores that each process used, without the snapshot's. */
    public record Measured(
            Phase phase,
            double seconds,
            Histogram latenciesNs,
            int errors,
            double nodeCores,
            double gatewayCores,
            double clientCores,
            double joinerCores) {}

    /** What a run has found; the heaps are live bytes at its end. */
    public record Report(String firstError, long nodeHeapBytes, long gatewayHeapBytes) {}

    private final Settings settings;
    private final Program node;
    private final Operator operator;
    private final ExchangeClient client;

    /** The futures that are settled, and {@link #INTEREST_JOB} once that is paid. */
    private final Set<Integer> done = new HashSet<>();

    private final int port;
    private final List<Program> joined = new ArrayList<>();
    private boolean isImageRunning;

    private LoadRun(Settings settings, Program node, int port, Operator operator) {
        this.port = port;
        this.settings = settings;
        this.node = node;
        this.operator = operator;
        client = operator.client();
        client.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.ImageBegin || event instanceof ExchangeEvent.ImageEnd) {
                isImageRunning = event instanceof ExchangeEvent.ImageBegin;
            }
        });
    }

    /** Starts node and gateway, measures, and stops them. */
    public static Report run(Path folder, Settings settings, Consumer<Measured> results) throws IOException {
        int port = Servers.freePort();
        try (Program node = new Program(settings.nodeJvm, Servers.class, "" + port, folder.toString());
                Program gateway = new Program(settings.gatewayJvm, Servers.class, "" + port)) {
            node.line();
            try (Operator operator = new Operator(port, 2)) {
                Report report = new LoadRun(settings, node, port, operator).measure(gateway, results);
                gateway.endInput();
                return report;
            }
        } finally {
            ClusterNode.removeRemains(folder);
        }
    }

    private Report measure(Program gateway, Consumer<Measured> results) throws IOException {
        // The gateway begins at a state image and leaves another one queued. Both advance with each command.
        while (!hasLine(gateway)) {
            advanceImage(STEP_PAUSE);
        }
        finishImage(Duration.ZERO);
        try (OrderStream orders = new OrderStream(Integer.parseInt(gateway.line()), settings.rate)) {
            operator.pollFor(settings.warmup);
            for (Phase phase : settings.phases) {
                results.accept(measure(phase, orders, gateway));
            }
            orders.stop();
            return new Report(
                    orders.firstError(), Long.parseLong(ask(node, "heap")), Long.parseLong(ask(gateway, "heap")));
        } finally {
            joined.forEach(Program::endInput);
            CloseHelper.closeAll(joined);
        }
    }

    private void advanceImage(Duration pause) {
        for (int i = 0; i < IMAGE_COMMANDS_AT_ONCE; i++) {
            operator.send(client.heartbeat());
        }
        operator.pollFor(pause);
    }

    private void finishImage(Duration pause) {
        // A queued image begins with the next command.
        operator.await(client.heartbeat());
        while (isImageRunning) {
            advanceImage(pause);
        }
        operator.awaitAll();
    }

    private void join() throws IOException {
        operator.await(client.registerSender(Joiner.GATEWAY_SENDER, SenderRole.GATEWAY, 0));
        operator.await(client.setOperatorKey(
                Joiner.SERVICE_SENDER, SenderRole.SERVICE, Joiner.serviceKey().publicKey()));
        for (Joiner joiner : settings.joiners) {
            List<String> jvm = joiner == Joiner.GATEWAY ? settings.gatewayJvm : settings.nodeJvm;
            joined.add(new Program(jvm, Joiner.class, "" + port, joiner.name()));
        }
        for (Program program : joined) {
            operator.pollUntil(() -> hasLine(program));
            program.line();
        }
    }

    private Measured measure(Phase phase, OrderStream orders, Program gateway) throws IOException {
        if (phase == Phase.JOIN) {
            finishImage(STEP_PAUSE);
        }
        List<ProcessHandle> processes =
                List.of(node.process().toHandle(), gateway.process().toHandle(), ProcessHandle.current());
        double[] before = cpuSeconds(processes);
        int from = orders.due();
        perform(phase);
        operator.pollFor(AFTERMATH);
        int to = orders.due();
        double[] after = cpuSeconds(processes);
        operator.pollUntil(() -> orders.isAnswered(to));
        OrderStream.Result result = orders.result(from, to);
        double seconds = (to - from) / (double) settings.rate;
        return new Measured(
                phase,
                seconds,
                result.latenciesNs(),
                result.errors(),
                (after[0] - before[0]) / seconds,
                (after[1] - before[1]) / seconds,
                (after[2] - before[2]) / seconds,
                joined.stream()
                                .mapToLong(each -> each.processorTime().toMillis())
                                .sum()
                        / 1e3
                        / seconds);
    }

    private static double[] cpuSeconds(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3)
                .toArray();
    }

    private void perform(Phase phase) throws IOException {
        switch (phase) {
            case STEADY -> operator.pollFor(settings.phaseTime);
            case IMAGE -> {
                operator.await(client.requestImage());
                operator.pollFor(settings.phaseTime);
            }
            case JOIN -> join();
            case MARKS -> mark();
            case SNAPSHOT -> {
                if (!Boolean.parseBoolean(ask(node, settings.blocking ? "blocking" : "background"))) {
                    throw new IllegalStateException("the node took no snapshot");
                }
            }
            case SETTLEMENT -> settle();
            case INTEREST ->
                repeat(
                        INTEREST_JOB,
                        () -> settings.blocking
                                ? client.payInterest(Currency.USD, LargeVenue.DAY, LargeVenue.DAY + 1)
                                : client.stepInterest(Currency.USD, LargeVenue.DAY, LargeVenue.DAY + 1));
        }
    }

    private void mark() {
        Duration pause = Duration.ofSeconds(1).dividedBy(LargeVenue.HELD_FUTURES);
        for (int i = 0; i < settings.phaseTime.dividedBy(pause); i++) {
            operator.send(
                    client.setMark(1 + i % LargeVenue.HELD_FUTURES, LargeVenue.MARK_MICROS + 1_000L * (1 + i % 19)));
            operator.pollFor(pause);
        }
        operator.awaitAll();
    }

    private void settle() {
        client.addReader((sequence, timestampNs, lastOfCommand, event) -> {
            if (event instanceof ExchangeEvent.SettlementPriceSet set && set.businessDay() == LargeVenue.DAY) {
                done.add(set.instrumentId());
            } else if (event instanceof ExchangeEvent.InterestPaid) {
                done.add(INTEREST_JOB);
            }
        });
        operator.await(client.setMarketPhase(LargeVenue.HELD_MARKET, LargeVenue.DAY, MarketPhase.CLOSED));
        for (int id = 1; id <= LargeVenue.HELD_FUTURES; id++) {
            int future = id;
            // Another price than the trades', so that every holder is paid.
            operator.await(client.setSettlementPrice(future, LargeVenue.DAY, LargeVenue.MARK_MICROS + 20_000));
            repeat(
                    future,
                    () -> settings.blocking
                            ? client.settleInstrument(future, LargeVenue.DAY)
                            : client.stepSettlement(future, LargeVenue.DAY));
        }
    }

    private void repeat(int job, Supplier<CompletableFuture<CommandOutcome>> step) {
        while (!done.contains(job)) {
            operator.await(step.get());
            operator.pollFor(STEP_PAUSE);
        }
    }

    private String ask(Program program, String line) throws IOException {
        program.tell(line);
        operator.pollUntil(() -> hasLine(program));
        return program.line();
    }

    /** Also true once it has ended, so that reading the line fails. */
    private static boolean hasLine(Program program) {
        try {
            return program.hasLine() || !program.process().isAlive();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
