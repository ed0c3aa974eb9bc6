package org.calx.app.compute;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Instancing.InstanceSpec;
import org.calx.grid.api.Instancing.StoragePrice;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Disks;
import org.calx.grid.protocol.Enrolment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands with which buyers start and stop instances. */
final class StartCommands {
    private StartCommands() {}

    /** Whether an argument names an instance; otherwise it is the number of a lease or a job. */
    static boolean isName(String argument) {
        return !argument.matches("[+-]?\\d{1,18}");
    }

    @Command(
            name = "start",
            description = "Show the price, ask, and create an instance, or start it again with its disk.")
    static final class StartInstanceCommand extends GridCall.Starting {
        @Parameters(paramLabel = "NAME", description = "The instance's name: small letters, digits and hyphens.")
        private String name;

        @Option(names = "--image", paramLabel = "IMAGE", description = "The OCI image of a new instance.")
        private String image;

        @Option(
                names = "--template",
                paramLabel = "NAME",
                description = "A template, such as pytorch, jupyter or vllm.")
        private String template;

        @Option(names = "--gpus", paramLabel = "MODEL:N", description = "GPUs, such as H100:1.")
        private String gpus;

        @Option(names = "--cores", paramLabel = "N", description = "CPU cores, in place of GPUs.")
        private Integer cores;

        @Option(
                names = "--disk",
                paramLabel = "GB",
                description = "The size of its disk, which can grow (default: 20, or the template's).")
        private Integer diskGb;

        @Option(
                names = "--keep-days",
                paramLabel = "DAYS",
                description = "How long the disk is kept after a stop (default: 7).")
        private Integer keepDays;

        @Option(
                names = "--budget",
                paramLabel = "AMOUNT",
                description = "The most that the machines cost until it stops (default: a week's rent).")
        private BigDecimal budget;

        @Option(names = "--max-price", paramLabel = "PRICE", description = "Highest price of a GPU-hour or core-hour.")
        private BigDecimal maxPrice;

        @Option(names = "--tier", paramLabel = "TIER", description = "standard or spot (default: standard).")
        private String tier;

        @Option(names = "--region", paramLabel = "REGION", description = "Only this region.")
        private String region;

        @Option(
                names = "--command",
                paramLabel = "SCRIPT",
                description =
                        "A shell script that runs at each start. Its end stops the instance. Default with --port: the image's entry point, /.calx/entrypoint.")
        private String command;

        @Option(
                names = "--needs",
                paramLabel = "NEED",
                split = ",",
                description =
                        "What the machines must have, such as network, own-kernel, vm, 'cuda>=12.8' or gpu=hopper; none for no needs.")
        private List<String> needs;

        @Option(names = "--port", paramLabel = "PORT", description = "A port that gets a URL.")
        private List<Integer> ports;

        @Option(
                names = "--volume",
                paramLabel = "NAME:PATH[:ro]",
                description = "A volume and its folder; none for no volumes.")
        private List<String> volumes;

        @Option(
                names = "--env",
                paramLabel = "NAME[=VALUE]",
                description = "A variable. Without a value it is a secret, read from this environment.")
        private List<String> env = new ArrayList<>();

        @Option(
                names = "--autostop",
                paramLabel = "MINUTES",
                description = "Stop it after this long without a connection; 0 for never.")
        private Integer idleMinutes;

        @Option(
                names = "--wait-for",
                paramLabel = "WHAT",
                description = "What autostop waits for: 'connections' (at first), or also running 'work'.")
        private AutostopCommand.WaitFor waitFor;

        @Option(
                names = "--stored-secret",
                paramLabel = "NAME",
                description = "A secret from calx secret list; none for no stored secrets.")
        private List<String> storedSecrets;

        @Option(names = "--wait", description = "If the machines are taken or offline, start as soon as they are free.")
        private boolean isWaiting;

        @Option(
                names = "--files-only",
                description = "Start it for an hour without GPUs and its command, to get at its files.")
        private boolean isFilesOnly;

        @Option(names = "--detach", description = "Return before it runs.")
        private boolean isDetached;

        @Override
        void run() {
            if (gpus != null && (cores != null || !gpus.matches("[\\w.-]+(:\\d{1,5})?"))) {
                throw new UserError(ExitCode.USAGE, "give either --gpus MODEL:N, such as H100:1, or --cores N");
            }
            Optional<String[]> machines = Optional.ofNullable(cores == null ? gpus : Enrolment.CPU + ":" + cores)
                    .map(text -> (text + ":1").split(":"));
            Map<String, String> plain = new TreeMap<>();
            Map<String, String> secrets = new TreeMap<>();
            for (String variable : env) {
                String[] parts = variable.split("=", 2);
                if (parts.length == 2) {
                    plain.put(parts[0], parts[1]);
                } else if (secrets.computeIfAbsent(variable, System::getenv) == null) {
                    throw new UserError(
                            ExitCode.USAGE, "--env " + variable + ": this shell has no such variable; export it first");
                }
            }
            InstanceSpec spec = new InstanceSpec(
                    name,
                    Optional.ofNullable(template),
                    Optional.ofNullable(image),
                    machines.map(parts -> parts[0]),
                    machines.map(parts -> Integer.valueOf(parts[1])),
                    Optional.ofNullable(tier)
                            .map(word -> BuyerCommands.RentCommand.oneOf("--tier", Tier.values(), word)),
                    Optional.ofNullable(region),
                    Optional.ofNullable(diskGb),
                    Optional.ofNullable(keepDays),
                    Optional.ofNullable(command),
                    Optional.ofNullable(ports),
                    Optional.of(plain),
                    Optional.of(secrets),
                    Optional.ofNullable(budget),
                    Optional.ofNullable(idleMinutes),
                    isFilesOnly);

            instances()
                    .start(
                            new Disks.InstanceSpec(
                                    spec,
                                    listed(volumes),
                                    listed(needs),
                                    listed(storedSecrets),
                                    Optional.ofNullable(waitFor).map(AutostopCommand.WaitFor.WORK::equals)),
                            Optional.ofNullable(maxPrice),
                            isWaiting,
                            isDetached);
        }

        private static Optional<List<String>> listed(List<String> given) {
            return Optional.ofNullable(List.of("none").equals(given) ? List.of() : given);
        }
    }

    @Command(name = "stop", description = "End the bill for an instance's machines, without a fee, and keep its disk.")
    static final class StopInstanceCommand extends GridCall.Asking {
        @Parameters(paramLabel = "NAME", description = "The instance.")
        private String name;

        @Option(
                names = "--keep-days",
                paramLabel = "DAYS",
                description = "Keep the disk this long from now, also if it is stopped already.")
        private Integer keepDays;

        @Override
        void run() {
            instances().stop(name, Optional.ofNullable(keepDays));
        }
    }

    @Command(name = "delete", description = "Ask, and delete an instance with its disk.")
    static final class DeleteInstanceCommand extends GridCall.Asking {
        @Parameters(paramLabel = "NAME", description = "The instance.")
        private String name;

        @Override
        void run() {
            instances().delete(name);
        }
    }

    @Command(name = "instances", description = "List your instances with their cost so far, or show one.")
    static final class ListInstancesCommand extends GridCall {
        @Parameters(paramLabel = "NAME", arity = "0..1", description = "An instance.")
        private String name;

        @Override
        void run() {
            instances().list(Optional.ofNullable(name));
        }
    }

    @Command(name = "templates", description = "List the venue's templates for instances.")
    static final class TemplatesCommand extends GridCall {
        @Override
        void run() {
            instances().templates();
        }
    }

    @Command(
            name = "renew",
            description = "Let a lease renew by the hour while it has a job, or change its budget or highest price.")
    static final class RenewCommand extends GridCall {
        @Parameters(paramLabel = "LEASE", description = "The lease's number, or a running instance's name.")
        private String target;

        @Option(
                names = "--budget",
                paramLabel = "AMOUNT",
                description = "The most that the whole lease costs; 0 ends its renewal.")
        private BigDecimal budget;

        @Option(
                names = "--max-price",
                paramLabel = "PRICE",
                description = "Or accept rises up to this price of a GPU-hour or core-hour.")
        private BigDecimal maxPrice;

        @Override
        void run() {
            if (budget != null && maxPrice == null) {
                instances().renew(leaseOf(target), budget);
            } else if (budget == null && maxPrice != null) {
                instances().acceptPrice(leaseOf(target), maxPrice);
            } else {
                throw new UserError(ExitCode.USAGE, "pass either --budget or --max-price");
            }
        }
    }

    @Command(name = "storage", description = "As a provider, set what new instances' disks cost at a cluster.")
    static final class StorageCommand extends GridCall {
        @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's number.")
        private long cluster;

        @Parameters(index = "1", paramLabel = "PRICE", description = "The price of a GB and a month.")
        private BigDecimal price;

        @Override
        void run() {
            instances().setStoragePrice(new StoragePrice(cluster, price));
        }
    }
}
