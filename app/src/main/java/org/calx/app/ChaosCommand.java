package org.calx.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.calx.app.operate.internal.OperateClient;
import org.calx.lab.chaos.ChaosCluster;
import org.calx.lab.chaos.ChaosPlan;
import org.calx.lab.chaos.ChaosRun;
import org.calx.lab.chaos.ChaosTrader;
import org.calx.lab.chaos.Fault;
import org.calx.lab.local.ClusterFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx chaos}: a cluster of real processes under load is harmed, and its history judged. */
@Command(
        name = "chaos",
        description = "Kill and pause a cluster's nodes and gateways under load, then verify its recorded history.")
final class ChaosCommand implements Callable<Integer> {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A gateway gives one address no more than half of its 2,048 WebSockets. */
    private static final int MOST_CLIENTS = 1_000;

    @Option(names = "--kills", defaultValue = "3", description = "Number of leaders to kill (default: 3).")
    private int kills;

    @Option(names = "--minutes", defaultValue = "10", description = "Max minutes of fault injection (default: 10).")
    private int minutes;

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "FAULT",
            description = "Faults to inject between leader kills, and drills to run once each:"
                    + " ${COMPLETION-CANDIDATES} (default: all except the drills LONG_PAUSE, FULL_DISKS,"
                    + " KILL_ALL, STEP_CLOCK and LOSE_GATEWAY). If only drills are given, no additional"
                    + " leaders are killed.")
    private List<Fault> faults =
            Arrays.stream(Fault.values()).filter(fault -> !fault.isDrill()).toList();

    @Option(
            names = "--pause",
            defaultValue = "5m",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long LONG_PAUSE pauses a node (default: 5m).")
    private Duration pause;

    @Option(
            names = "--clients",
            defaultValue = "1000",
            description = "Number of clients on the gateway in LOSE_GATEWAY (default: 1000, max 1000).")
    private int clients;

    @Option(names = "--seed", defaultValue = "1", description = "Random seed for faults and traders (default: 1).")
    private long seed;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "New folder for the cluster, kept afterwards (default: a temporary folder, kept only if"
                    + " there are findings).")
    private Path dir;

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "FOLDER",
            description = "Kill, pause and partition these three hosts of a trial venue that runs on this machine,"
                    + " --kills times each, and check its services' money. It opens two accounts with invented cash.")
    private List<Path> hosts;

    @Option(
            names = "--url",
            split = ",",
            paramLabel = "URL",
            description = "With --hosts: where customers reach the gateways (default: their own addresses).")
    private List<String> urls = List.of();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (kills < 1 || minutes < 1) {
            throw new ParameterException(spec.commandLine(), "--kills and --minutes must be at least 1");
        }
        if (clients < 1 || clients > MOST_CLIENTS) {
            throw new ParameterException(spec.commandLine(), "--clients must be from 1 to " + MOST_CLIENTS);
        }
        if (hosts != null) {
            return runOnHosts();
        }
        if (!urls.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--url needs --hosts");
        }
        Path folder = folder();
        ChaosRun.Outcome outcome;
        try (Progress progress = Progress.start("chaos")) {
            progress.update("faults for up to " + minutes + " min, then checks");
            outcome = ChaosCluster.run(
                    folder,
                    new ChaosPlan(kills, Duration.ofMinutes(minutes), faults(), pause, clients, seed),
                    ChaosTrader::new,
                    ChaosCommand::notice,
                    () -> removeIfTemporary(folder));
        }
        if (report(outcome) != ExitCode.OK) {
            System.err.println("calx: chaos: the cluster is kept in " + folder);
            return ExitCode.FAILED;
        }
        removeIfTemporary(folder);
        return ExitCode.OK;
    }

    private int runOnHosts() {
        for (String option : List.of("--faults", "--pause", "--clients", "--dir")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(spec.commandLine(), option + " cannot be used with --hosts");
            }
        }
        ChaosPlan plan = new ChaosPlan(kills, Duration.ofMinutes(minutes), List.of(), pause, clients, seed);
        return report(ChaosCluster.runOnHosts(
                hosts, urls, plan, Main.class.getName(), ChaosCommand::operate, ChaosCommand::notice));
    }

    private static int operate(String[] line) {
        return OperateClient.run(line).orElseGet(() -> Main.execute(line));
    }

    private static int report(ChaosRun.Outcome outcome) {
        System.out.println(JSON.writeValueAsString(outcome));
        outcome.findings().forEach(ChaosCommand::notice);
        return outcome.findings().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static void notice(String text) {
        System.err.println("calx: chaos: " + text);
    }

    private void removeIfTemporary(Path folder) {
        if (dir == null) {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private List<Fault> faults() {
        List<Fault> possible = faults.stream().filter(Fault::isPossible).toList();
        faults.stream()
                .filter(fault -> !possible.contains(fault))
                .forEach(fault -> System.err.println("calx: chaos: this machine does not permit " + fault));
        return possible.isEmpty() ? List.of(Fault.KILL_LEADER) : possible;
    }

    private Path folder() {
        try {
            if (dir == null) {
                return Files.createTempDirectory("calx-chaos");
            }
            if (new ClusterFolder(dir).exists()) {
                throw new UserError(ExitCode.CONFLICT, "--dir: there is a cluster in " + dir + " already");
            }
            return dir;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
