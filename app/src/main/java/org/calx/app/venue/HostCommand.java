package org.calx.app.venue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.calx.app.DurationConverter;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.Roster;
import org.calx.venue.folder.Standbys;
import org.calx.venue.hosts.Hosts;
import org.calx.venue.hosts.Joining;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx host}. */
@Command(
        name = "host",
        description = "Grow a venue to three hosts, and replace one.",
        subcommands = {
            HostCommand.Invite.class,
            HostCommand.Join.class,
            HostCommand.Show.class,
            HostCommand.Replace.class,
            HostCommand.Remove.class,
            HostInitCommand.class,
            HostSecurityCommands.Certify.class,
            HostSecurityCommands.Monitor.class,
            HostSecurityCommands.Tunnel.class
        })
public final class HostCommand {
    private static final String HOST = "The host's number or address, as calx venue host list shows it.";

    /** A command on a running host's folder. */
    abstract static class OnFolder implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "FOLDER", description = "The venue's folder on this machine.")
        private Path path;

        VenueFolder folder() {
            return VenueFolder.of(path);
        }
    }

    /** A command that prints an invitation. */
    abstract static class Inviting extends OnFolder {
        @Option(
                names = "--valid",
                paramLabel = "DURATION",
                converter = DurationConverter.class,
                description = "How long the invitation can be used, up to a day (default: 1h).")
        private Duration validity = Duration.ofHours(1);

        Duration validity() {
            if (validity.compareTo(Duration.ofMinutes(1)) < 0 || validity.compareTo(Duration.ofDays(1)) > 0) {
                throw new UserError(ExitCode.USAGE, "--valid must be from one minute to one day");
            }
            return validity;
        }

        void print(Hosts.Ticket ticket) {
            System.out.printf(
                    "On the new machine, within %d minutes:%n%n  calx venue host join %s %s --token %s%n%n",
                    validity.toMinutes(),
                    VenueFolder.quoted(folder().path().getFileName()),
                    ticket.url(),
                    ticket.token());
            System.out.println(
                    "The token works once, and gives that machine the venue's keys, but no operator's. Keep a"
                            + " copy of keys/operator.pem away from the hosts: without it, losing its host leaves you unable"
                            + " to operate the venue.");
        }
    }

    @Command(name = "invite", description = "Print the command with which one more machine joins the running venue.")
    static final class Invite extends Inviting {
        @Option(
                names = "--address",
                paramLabel = "HOST",
                description = "This machine, as the others reach it (default: its first private address).")
        private String address;

        @Override
        public Integer call() {
            print(Hosts.invite(folder(), Optional.ofNullable(address), validity()));
            if (!Roster.sharesSettings(folder())) {
                System.out.println("When two new hosts run, the venue stops for about half a minute and goes on with"
                        + " all three.");
            }
            return ExitCode.OK;
        }
    }

    @Command(name = "join", description = "Create this machine's folder from an invitation.")
    static final class Join implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "DIR", description = "A new or empty folder.")
        private Path path;

        @Parameters(index = "1", paramLabel = "URL", description = "The inviting host.")
        private String url;

        @Option(names = "--token", required = true, paramLabel = "TOKEN", description = "The invitation's token.")
        private String token;

        @Option(
                names = "--address",
                paramLabel = "HOST",
                description = "This machine, as the others reach it (default: its address on the route to URL).")
        private String address;

        @Override
        public Integer call() {
            int node =
                    Joining.join(path, url, token, Optional.ofNullable(address)).node();
            System.out.println("This is host " + node + ". Start it:  calx up " + VenueFolder.quoted(path));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "list",
            description = "Show each host's state, and the parts that run on the first host only.",
            footer = "Exit code 0 if all three hosts are ready and in step, else 1.")
    static final class Show extends OnFolder {
        @Option(names = "--json", description = "Print a JSON object.")
        private boolean json;

        @Override
        public Integer call() {
            List<Hosts.Line> hosts = Hosts.list(folder());
            List<String> alone = Standbys.without(folder());
            if (json) {
                System.out.println(
                        JsonMapper.shared().writeValueAsString(Map.of("hosts", hosts, "firstHostOnly", alone)));
            } else {
                hosts.forEach(line -> System.out.println("%d  %-15s  %-8s  %s  %s"
                        .formatted(line.host(), line.address(), line.state(), line.version(), line.problem())
                        .stripTrailing()));
                if (!alone.isEmpty()) {
                    System.out.println("on host 0 only: " + String.join(", ", alone));
                }
            }
            boolean isWell = hosts.stream()
                    .allMatch(line ->
                            "ready".equals(line.state()) && line.problem().isEmpty());
            return isWell ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "replace", description = "Print the command with which a machine takes a lost host's place.")
    static final class Replace extends Inviting {
        @Parameters(index = "1", paramLabel = "HOST", description = HOST)
        private String host;

        @Override
        public Integer call() {
            print(Hosts.replace(folder(), host, validity()));
            System.out.println("If the machine has the lost host's address, nothing stops. With another one, the"
                    + " venue stops for about half a minute.");
            return ExitCode.OK;
        }
    }

    @Command(name = "remove", description = "Stop a host for good, and make its place vacant.")
    static final class Remove extends OnFolder {
        @Parameters(index = "1", paramLabel = "HOST", description = HOST)
        private String host;

        @Override
        public Integer call() {
            System.out.println("Host " + Hosts.remove(folder(), host) + " is removed; delete its folder, which holds"
                    + " the venue's keys. Fill its place with: calx venue host invite --dir "
                    + VenueFolder.quoted(folder().path()));
            return ExitCode.OK;
        }
    }
}
