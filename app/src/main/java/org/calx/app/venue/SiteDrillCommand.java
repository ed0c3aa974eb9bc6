package org.calx.app.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.calx.app.ExitCode;
import org.calx.app.Main;
import org.calx.app.UserError;
import org.calx.lab.site.SiteDrill;
import org.calx.venue.backup.Restore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx site drill}. */
@Command(
        name = "drill",
        description = "Lose the primary of a simulated venue under load, promote its standby, and check the outcome.",
        footer = "Exit code 1 if a check fails.")
final class SiteDrillCommand implements Callable<Integer> {
    private static final int MAX_RATE = 20_000;
    private static final int MAX_SECONDS = 600;

    @Option(names = "--rate", paramLabel = "N", description = "Orders a second (default: ${DEFAULT-VALUE}).")
    private int rate = 2_000;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long the lag is measured (default: ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes at each site, 1 or 3 (default: ${DEFAULT-VALUE}).")
    private int nodes = 1;

    @Option(names = "--planned", description = "Promote while the primary trades, instead of killing it.")
    private boolean planned;

    @Option(names = "--faults", description = "Also take a snapshot, and kill the leader and the standby's process.")
    private boolean faults;

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "This machine's addresses for the primary and the standby (default: loopback).")
    private List<String> hosts;

    @Option(names = "--standby-netns", paramLabel = "NAME", description = "Run the standby in this network namespace.")
    private String namespace;

    @Option(names = "--dir", paramLabel = "FOLDER", description = "Keep both sites in this new folder.")
    private Path kept;

    @Option(names = "--json", description = "Print a JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        SiteDrill.Plan plan = plan();
        if (kept != null) {
            Restore.requireEmpty(kept);
        }
        Path folder = kept == null ? Files.createTempDirectory("calx-site-drill") : Files.createDirectories(kept);
        SiteDrill.Report report;
        try (SiteDrill drill = new SiteDrill(
                folder.toAbsolutePath(), Main.class.getName(), plan, text -> System.err.println("calx: " + text))) {
            report = drill.run();
        } catch (IllegalStateException e) {
            throw new UserError(ExitCode.FAILED, e.getMessage().strip() + "; the logs are in " + folder, e);
        }
        System.out.println(json ? JsonMapper.shared().writeValueAsString(report) : String.join("\n", report.lines()));
        if (kept == null && report.failures().isEmpty()) {
            IoUtil.delete(folder.toFile(), true);
        }
        return report.failures().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private SiteDrill.Plan plan() {
        if (rate < 1 || rate > MAX_RATE || seconds < 1 || seconds > MAX_SECONDS || nodes != 1 && nodes != 3) {
            throw new UserError(
                    ExitCode.USAGE,
                    "--rate is 1 to " + MAX_RATE + ", --seconds 1 to " + MAX_SECONDS + ", and --nodes 1 or 3");
        }
        List<String> both = hosts == null ? List.of("127.0.0.1", "127.0.0.1") : hosts;
        if (both.size() != 2 || !both.stream().allMatch(host -> host.matches("[A-Za-z0-9][A-Za-z0-9.-]*"))) {
            throw new UserError(
                    ExitCode.USAGE, "--hosts takes two addresses without ports, not " + String.join(",", both));
        }
        List<String> prefix = namespace == null ? List.of() : List.of("ip", "netns", "exec", namespace);
        return new SiteDrill.Plan(
                rate, Duration.ofSeconds(seconds), nodes, planned, faults, both.get(0), both.get(1), prefix);
    }
}
