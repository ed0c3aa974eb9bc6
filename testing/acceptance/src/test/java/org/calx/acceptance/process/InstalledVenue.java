package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.HttpRpc;
import org.calx.report.Ports;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.calx.venue.VenuePorts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue that the unpacked archive creates and runs. Short commands run in this process, where {@code DIR} stands for its folder. */
final class InstalledVenue implements AutoCloseable {
    /** @param text the command's output and errors */
    record Outcome(int exitCode, String text) {}

    /** One API key's connections. */
    record Client(Api api, HttpRpc rpc) {
        JsonNode post(String method, String json) {
            return rpc.call(method, JsonMapper.shared().readTree(json));
        }

        BuyerClient buyer() {
            return new BuyerClient(rpc, Poll::idleSlowly);
        }
    }

    private final Path folder;
    /** Null for the checkout's launcher. */
    private final Path calx;

    private final List<Client> clients = new ArrayList<>();
    private Running up;
    private String url;

    InstalledVenue(Path folder) throws IOException {
        this(folder, Installation.home().resolve("bin/calx"));
    }

    private InstalledVenue(Path folder, Path calx) {
        this.folder = folder;
        this.calx = calx;
    }

    /** A venue that the checkout runs, which saves packing the archive. */
    static InstalledVenue ofCheckout(Path folder) {
        Launcher.assumePackaged();
        return new InstalledVenue(folder, null);
    }

    /** Other tests, which may run at the same time, expect the default HTTP port to be free. */
    void init(String options) {
        int port = Ports.block(VenuePorts.count(1) + 1);
        try (Running init = start("init DIR --http " + port + " --port " + (port + 1) + " " + options)) {
            assertThat(init.exitCode()).as("%s", init.errors()).isZero();
        }
    }

    void up() {
        up = start("up DIR");
        url = up.awaitLine("listening ");
    }

    String url() {
        return url;
    }

    Running start(String line) {
        Map<String, String> environment = Map.of("CALX_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return calx == null
                ? Launcher.start(environment, arguments(line))
                : Installation.run(folder, environment, calx, arguments(line));
    }

    Client client(int account, String scopes) {
        JsonNode key =
                JsonMapper.shared().readTree(operate("key create --json --account " + account + " --scopes " + scopes));
        String id = key.get("client_id").asString();
        String secret = key.get("client_secret").asString();
        clients.add(new Client(new Api(url, "customer " + id + " " + secret), new HttpRpc(url, id, secret)));
        return clients.getLast();
    }

    String operate(String line) {
        return succeed("operate " + line + " --dir DIR");
    }

    String succeed(String line) {
        Outcome outcome = run(line);
        assertThat(outcome.exitCode)
                .as("%s: %s; calx up said %s", line, outcome.text, up.errors())
                .isZero();
        return outcome.text;
    }

    Outcome run(String line) {
        Calx.Result result = Calx.run((Object[]) arguments(line));
        return new Outcome(result.exitCode(), result.out() + result.err());
    }

    private String[] arguments(String line) {
        return Stream.of(line.split(" +"))
                .map(word -> "DIR".equals(word) ? folder.resolve("v").toString() : word)
                .toArray(String[]::new);
    }

    /** The venue's status and logs, for the message of a failure. */
    String diagnose() throws IOException {
        StringBuilder text = new StringBuilder(run("status DIR --json").text());
        text.append("calx up: ").append(up == null ? List.of() : up.errors());
        Path logs = folder.resolve("v/log");
        try (Stream<Path> files = Files.isDirectory(logs) ? Files.list(logs) : Stream.empty()) {
            for (Path log : files.sorted().toList()) {
                text.append('\n').append(log.getFileName()).append(":\n").append(Files.readString(log));
            }
        }
        return text.toString();
    }

    long jvms() {
        return processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .count();
    }

    /** As {@code kill -9} of every process. A supervisor may start another meanwhile. */
    void kill() {
        Poll.until("all processes have ended", () -> {
            List<ProcessHandle> left = processes();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
    }

    /** As the loss of the machine and its disk. */
    void lose() {
        kill();
        IoUtil.delete(folder.resolve("v").toFile(), false);
    }

    /** By their command lines, not by the supervisor's own records. */
    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(folder + "/"))
                .toList();
    }

    @Override
    public void close() {
        clients.forEach(client -> {
            client.api.close();
            client.rpc.close();
        });
        kill();
    }
}
