package org.calx.app.compute;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.Publishing;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.PortCommands;
import org.calx.grid.cli.ServiceCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands with which buyers reach ports by URL, and serve models. */
final class ServingCommands {
    private ServingCommands() {}

    @Command(
            name = "urls",
            description = "Print the URLs of your jobs' ports, with their tokens and links for browsers.")
    static final class UrlsCommand extends GridCall {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description = "A job's number, or the name of a job, an instance or a service.")
        private String name;

        @Option(names = "--rotate", description = "Replace its token, which also signs out browsers.")
        private boolean rotate;

        @Option(names = "--public", description = "Let anyone use the URL without a token.")
        private boolean isPublic;

        @Option(names = "--private", description = "Require a token again.")
        private boolean isPrivate;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "Which of several ports becomes public or private.")
        private Integer port;

        @Option(names = "--add-caller", paramLabel = "CALLER", description = "Print a new token for one caller.")
        private String added;

        @Option(
                names = "--revoke-caller",
                paramLabel = "CALLER",
                description = "End that caller's token and connections.")
        private String revoked;

        private void setAccess() {
            if (name == null || rotate || isPublic && isPrivate) {
                throw new UserError(
                        ExitCode.USAGE, "give a name, not both --public and --private, and --rotate only by itself");
            }
            Optional<String> named = Optional.of(name).filter(StartCommands::isName);
            Publishing.EndpointFilter filter = new Publishing.EndpointFilter(
                    named.isPresent() ? Optional.empty() : Optional.of(Long.valueOf(name)), named);
            new PortCommands(rpc(), terminal())
                    .setAccess(new Publishing.SetEndpointAccess(
                            filter,
                            Optional.of(isPublic).filter(_ -> isPublic || isPrivate),
                            Optional.ofNullable(port),
                            Optional.ofNullable(added),
                            Optional.ofNullable(revoked)));
        }

        @Override
        void run() {
            if (isPublic || isPrivate || port != null || added != null || revoked != null) {
                setAccess();
                return;
            }
            if (rotate && name == null) {
                throw new UserError(ExitCode.USAGE, "--rotate needs a name");
            }
            new PortCommands(rpc(), terminal()).urls(Optional.ofNullable(name), rotate);
        }
    }

    @Command(
            name = "serve",
            description = "Run replicas of a job file behind one stable URL, or update the service of its name.")
    static final class ServeCommand extends GridCall.Starting {
        @Parameters(
                paramLabel = "FILE",
                description = "A job file with ports and a service section. Or a SkyPilot service.")
        private Path file;

        @Option(names = "--name", paramLabel = "NAME", description = "The service's name (default: the file's).")
        private String name;

        @Option(
                names = "--budget",
                paramLabel = "AMOUNT",
                description = "The most that it may cost in all (default: a week's rent).")
        private BigDecimal budget;

        @Option(
                names = "--max-price",
                paramLabel = "PRICE",
                description = "The highest price of a GPU-hour or core-hour (default: twice today's).")
        private BigDecimal maxPrice;

        @Option(
                names = "--env",
                paramLabel = "NAME[=VALUE]",
                description = "A variable. Without a value it is a secret, read from this environment.")
        private List<String> env = new ArrayList<>();

        @Option(names = "--secret", paramLabel = "NAME[=VALUE]", description = "A secret, also if it has a value.")
        private List<String> secrets = new ArrayList<>();

        @Option(names = "--replace", description = "In an update, stop the old replicas first.")
        private boolean replace;

        @Option(names = "--detach", description = "Do not wait until a replica is ready.")
        private boolean detach;

        @Override
        void run() {
            var environment = addSecrets(secrets, env);
            services()
                    .serve(
                            file,
                            new JobCommands.Options(Optional.empty(), Optional.empty(), env, environment, detach),
                            new ServiceCommands.Terms(
                                    Optional.ofNullable(name),
                                    Optional.ofNullable(maxPrice),
                                    Optional.ofNullable(budget),
                                    replace));
        }
    }

    @Command(name = "services", description = "List your served models with their replicas, or act on one.")
    static final class ServicesCommand extends GridCall {
        @Parameters(arity = "0..1", paramLabel = "NAME", description = "The service's name.")
        private String name;

        @Option(names = "--logs", description = "Print the output of its replicas, and of the one that ended last.")
        private boolean logs;

        @Option(
                names = {"--follow", "-f"},
                description = "The same, and stream the newest replica's.")
        private boolean follow;

        @Option(names = "--budget", paramLabel = "AMOUNT", description = "Change the most that it may cost in all.")
        private BigDecimal budget;

        @Option(names = "--delete", description = "End it and its replicas.")
        private boolean delete;

        @Override
        void run() {
            if (Collections.frequency(List.of(logs || follow, budget != null, delete), true) > (name == null ? 0 : 1)) {
                throw new UserError(ExitCode.USAGE, "give a name with one of --logs, --budget and --delete");
            }
            if (delete) {
                services().delete(name);
            } else if (budget != null) {
                services().setBudget(name, budget);
            } else if (logs || follow) {
                services().logs(name, follow);
            } else {
                services().list(Optional.ofNullable(name));
            }
        }
    }
}
