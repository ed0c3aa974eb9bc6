package org.calx.app.compute;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.internal.Publishing.OpenPort;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.PortForward;
import org.calx.grid.cli.SshCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands with which buyers run jobs and get at their files. */
final class RunningCommands {
    private RunningCommands() {}

    @Command(name = "run", description = "Run a job file, stream its output, and exit with its exit code.")
    static final class RunJobCommand extends GridCall.Starting {
        @Parameters(
                paramLabel = "FILE",
                description = "The job in YAML: resources, image, folder, setup, command, outputs. Or a SkyPilot task.")
        private Path file;

        @Option(
                names = "--lease",
                paramLabel = "LEASE",
                description = "Run on this lease instead of renting the file's resources.")
        private Long lease;

        @Option(
                names = {"--array", "--num-jobs"},
                paramLabel = "N|NAME=A,B",
                description = "Run so many jobs, or one for each combination of these variables' values.")
        private List<String> array = new ArrayList<>();

        @Option(
                names = "--rerun-failed",
                paramLabel = "ARRAY",
                description = "Run only the failed and cancelled jobs of this earlier array.")
        private Long rerunFailed;

        @Option(
                names = {"--wait", "--retry-until-up"},
                description = "Wait for machines, at no cost, if none are free at the price.")
        private boolean mayWait;

        @Option(
                names = "--max-price",
                paramLabel = "PRICE",
                description = "Highest price of a GPU-hour or core-hour (default: today's lowest).")
        private BigDecimal maxPrice;

        @Option(
                names = "--hours",
                paramLabel = "HOURS",
                description = "Rent the file's resources for at most this long.")
        private BigDecimal hours;

        @Option(
                names = "--env",
                paramLabel = "NAME[=VALUE]",
                description = "A variable. Without a value it is a secret, read from this environment.")
        private List<String> env = new ArrayList<>();

        @Option(names = "--secret", paramLabel = "NAME[=VALUE]", description = "A secret, also if it has a value.")
        private List<String> secrets = new ArrayList<>();

        @Option(
                names = "--budget",
                paramLabel = "AMOUNT",
                description = "Renew the lease up to this cost (default without hours: a week's rent).")
        private BigDecimal budget;

        @Option(names = "--detach", description = "Return once the job is submitted.")
        private boolean detach;

        @Override
        void run() {
            Map<String, String> environment = addSecrets(secrets, env);
            exitCode = jobs().withBudget(Optional.ofNullable(budget))
                    .withRerun(Optional.ofNullable(rerunFailed))
                    .withBatch(array, mayWait, Optional.ofNullable(maxPrice))
                    .run(
                            file,
                            new JobCommands.Options(
                                    Optional.ofNullable(lease), Optional.ofNullable(hours), env, environment, detach));
        }
    }

    @Command(name = "outputs", description = "Download the files that a job names as its outputs.")
    static final class OutputsCommand extends GridCall {
        @Parameters(index = "0", paramLabel = "JOB", description = "The job's number.")
        private long job;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FOLDER",
                description = "Where to put them. Files of the same names are replaced.")
        private Path folder;

        @Option(names = "--delete", description = "Delete them at the venue, after the download if there is one.")
        private boolean delete;

        @Option(names = "--array", description = "Those of the whole array that the job starts, each in FOLDER/INDEX.")
        private boolean isArray;

        @Override
        void run() {
            if (folder == null && !delete) {
                throw new UserError(ExitCode.USAGE, "give a folder, --delete, or both");
            }
            if (isArray) {
                exitCode = jobs().arrayOutputs(job, Optional.ofNullable(folder), delete);
            } else {
                jobs().outputs(job, Optional.ofNullable(folder), delete);
            }
        }
    }

    /** A command about SSH to a lease. */
    abstract static class SshCall extends GridCall {

        @Option(
                names = {"--identity", "-i"},
                paramLabel = "FILE",
                description =
                        "Your private SSH key (default: the first of the usual ones in ~/.ssh, or else one that is made for you).")
        private Path identity;

        @Option(
                names = "--job",
                paramLabel = "JOB",
                description = "One of the lease's jobs (default: the oldest; for a port, the one that declares it).")
        private Long job;

        Optional<Long> job() {
            return Optional.ofNullable(job);
        }

        Optional<Integer> rank() {
            return Optional.empty();
        }

        /** A lease's number, or an instance's name. */
        abstract String target();

        SshCommands ssh() {
            return ssh(leaseOf(target()));
        }

        /** The proxy gets the target as it was given, since an instance has a new lease after each start. */
        SshCommands ssh(long leaseId) {
            return ssh(leaseId, target());
        }

        SshCommands ssh(long leaseId, String target) {
            Path key = SshFiles.identity(Optional.ofNullable(identity));
            Path launcher = Path.of(System.getProperty("calx.root", ""), "calx").toAbsolutePath();
            String calx = System.getProperty("calx.root") != null && Files.isRegularFile(launcher)
                    ? launcher.toString()
                    : "calx";
            List<String> proxy = new ArrayList<>(
                    List.of(calx, "compute", "tunnel", target, "--url", venue(), "--identity", key.toString()));
            job().ifPresent(id -> proxy.addAll(List.of("--job", id.toString())));
            rank().ifPresent(rank -> proxy.addAll(List.of("--rank", rank.toString())));
            return new SshCommands(leaseId, key, proxy);
        }

        void exec(List<String> command) {
            try {
                exitCode = new ProcessBuilder(command)
                        .inheritIO()
                        .start()
                        .onExit()
                        .join()
                        .exitValue();
            } catch (IOException e) {
                throw new UserError(
                        ExitCode.UNAVAILABLE, "this needs OpenSSH's " + command.getFirst() + "; install it", e);
            }
        }
    }

    @Command(
            name = "ssh",
            description = "Log in with OpenSSH to an instance, or to a lease: into its job, if one runs.")
    static final class SshCommand extends RankSshCall {
        @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "After --, options of ssh and a command.")
        private List<String> arguments = new ArrayList<>();

        @Override
        void run() {
            exec(ssh().command(arguments));
        }
    }

    @Command(
            name = "forward",
            description = "Make a port of a lease's running job a port of this machine, until interrupted.")
    static final class ForwardCommand extends LeaseSshCall {
        private static final int MAX_PORT = 65_535;

        @Parameters(index = "1", paramLabel = "PORT", description = "The port in the job.")
        private int port;

        @Option(
                names = "--local-port",
                paramLabel = "PORT",
                description = "The port on this machine (default: the same).")
        private Integer localPort;

        @Override
        void run() {
            int local = localPort == null ? port : localPort;
            if (Math.min(port, local) < 1 || Math.max(port, local) > MAX_PORT) {
                throw new UserError(ExitCode.USAGE, "a port is from 1 to " + MAX_PORT);
            }
            OpenPort wanted = new OpenPort(leaseOf(target()), job(), port);
            exitCode = new PortForward(rpc(), venue(), wanted, PAUSE, terminal()).run(local, () -> {
                exec(ssh().command(
                                List.of("-N", "-o", "ExitOnForwardFailure yes", "-L", local + ":localhost:" + port)));
                return exitCode;
            });
        }
    }

    @Command(
            name = "ssh-config",
            description = "Print a section for ~/.ssh/config, with which scp, rsync and editors reach a lease.")
    static final class SshConfigCommand extends LeaseSshCall {
        @Option(names = "--write", description = "Add it to ~/.ssh/config instead, or bring it up to date there.")
        private boolean writes;

        @Override
        void run() {
            SshCommands ssh = ssh(
                    StartCommands.isName(target()) ? instances().get(target()).diskLeaseId() : leaseOf(target()));
            String host = "calx-" + target() + job().map(id -> "-" + id).orElse("");
            boolean isAlias = StartCommands.isName(target()) && job().isEmpty() && !SshFiles.isConfigured(target());
            String config = ssh.config().replaceFirst(ssh.host(), isAlias ? host + " " + target() : host);
            Path folder = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".ssh");
            String text = writes
                    ? "Wrote " + SshFiles.write(folder, host, config) + ". Connect with: ssh "
                            + (isAlias ? target() : host)
                    : config;
            terminal().result(Map.of("host", host, "config", config), () -> text);
        }
    }

    @Command(
            name = "tunnel",
            description = "Join standard input and output to a lease's SSH server, as ssh's ProxyCommand.")
    static final class TunnelCommand extends RankSshCall {
        @Override
        void run() {
            connect(ssh(), job(), rank());
        }
    }

    /** One that can choose among the lease's nodes. */
    abstract static class RankSshCall extends LeaseSshCall {
        @Option(names = "--rank", paramLabel = "N", description = "One of the lease's servers (default: 0).")
        private Integer rank;

        @Override
        Optional<Integer> rank() {
            return Optional.ofNullable(rank);
        }
    }

    /** One whose first argument is the lease. */
    abstract static class LeaseSshCall extends SshCall {
        @Parameters(index = "0", paramLabel = "LEASE", description = "The lease's number, or an instance's name.")
        private String lease;

        @Override
        String target() {
            return lease;
        }
    }

    @Command(name = "cp", description = "Copy files and folders to, from or between leases and instances, with scp.")
    static final class CopyCommand extends SshCall {
        private static final String REMOTE = "(?s)(" + Instancing.NAME + "|[1-9]\\d{0,17}):.*";

        @Parameters(
                arity = "2..*",
                paramLabel = "PATH",
                description = "Sources, then the target. A remote path is LEASE:PATH or INSTANCE:PATH.")
        private List<String> paths;

        @Override
        String target() {
            return instance().orElseGet(() -> Long.toString(SshCommands.leaseOf(paths)));
        }

        private Optional<String> instance() {
            return paths.stream()
                    .filter(path -> path.matches("(?s)" + Instancing.NAME + ":.*"))
                    .map(path -> path.substring(0, path.indexOf(':')))
                    .findFirst();
        }

        @Override
        void run() {
            if (paths.stream().allMatch(path -> path.matches(REMOTE))) {
                copyBetween();
                return;
            }
            SshCommands ssh = ssh();
            String prefix = target() + ":";
            List<String> numbered = paths.stream()
                    .map(path -> path.startsWith(prefix) ? ssh.leaseId() + ":" + path.substring(prefix.length()) : path)
                    .toList();
            if (numbered.stream().anyMatch(path -> path.matches("(?s)" + Instancing.NAME + ":.*"))
                    || SshCommands.leaseOf(numbered) != ssh.leaseId()) {
                throw new UserError(
                        ExitCode.USAGE,
                        "with a local path, a copy goes to or from one instance; write a local path with a colon as ./PATH");
            }
            exec(ssh.copy(numbered));
        }

        /** The bytes pass through this machine's memory, so neither end gets a key to the other. */
        private void copyBetween() {
            Map<String, SshCommands> ends = new TreeMap<>();
            List<String> hosted = paths.stream()
                    .map(path -> path.split(":", 2))
                    .map(parts -> ends.computeIfAbsent(parts[0], name -> ssh(leaseOf(name), name))
                                    .host() + ":" + parts[1])
                    .map(SshCommands::inHome)
                    .toList();
            try {
                Path config = Files.createTempFile("calx-ssh", ".conf");
                try {
                    Files.write(
                            config,
                            ends.values().stream().map(SshCommands::config).toList());
                    exec(Stream.concat(Stream.of("scp", "-3rp", "-F", config.toString(), "--"), hosted.stream())
                            .toList());
                } finally {
                    Files.delete(config);
                }
            } catch (IOException e) {
                throw new UserError(ExitCode.FAILED, "cannot write a temporary file: " + e.getMessage(), e);
            }
        }
    }

    @Command(name = "files", description = "Show what you store at the venue, and your quota.")
    static final class FilesCommand extends GridCall.Asking {
        @Option(names = "--delete-uploads", description = "Delete the uploaded folders that no open job needs.")
        private boolean deletesUploads;

        @Option(names = "--max-gb", paramLabel = "GB", description = "Pay for up to this much above the free quota.")
        private Long maxGb;

        @Override
        void run() {
            if (maxGb != null) {
                storage().setLimit(maxGb);
            }
            jobs().storage(deletesUploads);
        }
    }

    @Command(name = "check", description = "Repeat the benchmark on a lease. A node that fails loses its grade.")
    static final class CheckLeaseCommand extends GridCall {
        @Parameters(paramLabel = "LEASE", description = "The lease's number.")
        private long lease;

        @Override
        void run() {
            exitCode = jobs().check(lease);
        }
    }
}
