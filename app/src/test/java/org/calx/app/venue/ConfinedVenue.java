package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.app.Main;
import org.calx.service.ServiceProvider;
import org.calx.service.supervisor.AdminClient;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.venue.Deployment.Admin;
import org.calx.venue.JavaCommand;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;

/**
 * A venue's parts as separate processes, each in a mount namespace where the venue's folder has only that part's files. The files follow
 * from the part's name, not from its configuration, so a part that names another's store or key fails.
 */
final class ConfinedVenue implements AutoCloseable {
    private static final long HEAP_BYTES = 192L << 20;
    private static final String SANDBOX = "bwrap --die-with-parent --unshare-user --unshare-pid --cap-drop ALL"
            + " --ro-bind / / --dev /dev --tmpfs /dev/shm --proc /proc";

    private final Path folder;
    private final Map<VenueProcess, Running> running = new LinkedHashMap<>();

    /** Takes a new folder of {@code calx init}. Skips the test if this machine has no namespaces. */
    ConfinedVenue(Path folder) throws IOException {
        assumeTrue(hasNamespaces(), "this machine cannot isolate tenants or services: apt-get install bubblewrap");
        this.folder = folder;
        // SQLite creates files beside a store, so each store needs a folder of its own.
        StringBuilder settings = new StringBuilder();
        String definition = Files.readString(folder.resolve("venue.conf"));
        for (ServiceProvider service : ServiceProvider.all()) {
            if (!service.migrations().isEmpty() && definition.matches("(?s).*\n +" + service.name() + " *\\{.*")) {
                Files.createDirectories(folder.resolve("services/" + service.name()));
                settings.append("services.%1$s.store = \"services/%1$s/%1$s.db\"\n".formatted(service.name()));
            }
        }
        Files.writeString(folder.resolve("venue.conf"), settings, StandardOpenOption.APPEND);
    }

    private static boolean hasNamespaces() {
        try (Running probe = new Running(new ProcessBuilder((SANDBOX + " true").split(" ")).start())) {
            return probe.exitCode() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Opens the venue once, which creates its keys and files, and then starts the confined parts. @return the gateway's URL */
    String start() throws IOException {
        InProcessVenue.open(folder).close();
        Files.writeString(folder.resolve("venue.conf"), "runtime.processes = separate\n", StandardOpenOption.APPEND);
        for (String written : List.of("statements", "export", "cold/records", "cold/supervision")) {
            Files.createDirectories(folder.resolve(written));
        }
        String url = null;
        for (VenueProcess part : VenueProcess.all(new VenueFolder(folder))) {
            List<String> java = new ArrayList<>(
                    new JavaCommand(Main.class.getName(), HEAP_BYTES).of(part).command());
            java.addAll(1, List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=/dev/shm"));
            running.put(part, run(part, java));
            if (part.kind() == Admin.NODE) {
                awaitReady(part);
            }
        }
        for (VenueProcess part : running.keySet()) {
            awaitReady(part);
            if (part.kind() == Admin.GATEWAY) {
                url = AdminClient.status(part.admin()).orElseThrow().get("url").asString();
            }
        }
        return url;
    }

    private void awaitReady(VenueProcess part) {
        Running process = running.get(part);
        try {
            Poll.slowlyUntil(part.name() + " is ready", () -> !process.isAlive() || AdminClient.isReady(part.admin()));
            assertThat(process.isAlive()).as(part.name() + " runs").isTrue();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ": " + process.errors(), e);
        }
    }

    /** What the parts report, and those that have exited. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        running.forEach((part, process) -> {
            if (!process.isAlive()) {
                problems.add(part.name() + " exited: " + process.errors());
            }
            AdminClient.status(part.admin()).ifPresent(status -> status.path("problems")
                    .forEach(problem -> problems.add(part.name() + ": " + problem)));
        });
        return problems;
    }

    /** The stores and keys that a program in a part's place can read, by their names. */
    List<String> secretsReadableBy(String name) throws IOException {
        VenueProcess part = running.keySet().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        List<String> find = List.of(
                "find",
                folder.toString(),
                "-type",
                "f",
                "-readable",
                "-size",
                "+0",
                "-regex",
                ".*\\.\\(db\\|pem\\|key\\|token\\)",
                "-printf",
                "%f\\n");
        try (Running listing = run(part, find)) {
            listing.exitCode();
            return listing.output();
        }
    }

    private Running run(VenueProcess part, List<String> program) throws IOException {
        List<String> command = new ArrayList<>(List.of(SANDBOX.split(" ")));
        command.addAll(List.of("--tmpfs", folder.toString()));
        for (Path own : filesOf(part)) {
            command.addAll(List.of("--bind", own.toString(), own.toString()));
        }
        // The gateway replaces its file of API keys, so it has that folder, with the others' keys covered.
        List<Path> covered = part.kind() == Admin.GATEWAY
                ? in("keys", "(?!master\\.key|api-keys|gateway\\.|service-\\w+\\.token).*")
                : List.of();
        Stream.concat(covered.stream(), Stream.of(folder.resolve("venue.conf")))
                .forEach(file -> command.addAll(List.of("--ro-bind", "/dev/null", file.toString())));
        command.addAll(List.of("--remount-ro", folder.toString()));
        command.addAll(program);
        return new Running(new ProcessBuilder(command).start());
    }

    private List<Path> filesOf(VenueProcess part) {
        String name = part.name().replaceAll("^service-|-\\d+$", "");
        String folders =
                switch (name) {
                    case "node" -> part.name();
                    case "gateway" -> "keys|fix";
                    case "days" -> "statements";
                    case "records" -> "statements|export";
                    case "index" -> "index|prices";
                    default -> "";
                };
        return Stream.of(
                        in("", folders),
                        in("run", "(" + part.name() + "|calendar|day-end|pruning)\\.conf"),
                        part.kind() == Admin.GATEWAY ? List.<Path>of() : in("keys", "(service-)?" + name + "\\..*"),
                        in("cold", name),
                        in("services", name))
                .flatMap(List::stream)
                .toList();
    }

    private List<Path> in(String parent, String names) {
        try (Stream<Path> files = Files.list(folder.resolve(parent))) {
            return files.filter(file -> file.getFileName().toString().matches(names))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        running.values().forEach(Running::kill);
    }
}
