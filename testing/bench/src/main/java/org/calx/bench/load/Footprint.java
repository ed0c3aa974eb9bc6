package org.calx.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.calx.bench.neighbour.Wire;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue of {@code calx init} and {@code calx up}, measured from outside through the launcher, as an operator uses it. */
public final class Footprint implements AutoCloseable {
    /** Enough for 2,000 orders a second within each key's rate limit. */
    private static final int TRADERS = 12;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration LISTING_TIMEOUT = Duration.ofMinutes(1);

    private final Path launcher;
    private final Path folder;
    private final List<JsonNode> keys = new ArrayList<>();
    private Process up;
    private int port;
    private int depositAccount;
    private String order;

    /** Creates the venue. @param options of {@code calx init} */
    public Footprint(Path launcher, Path folder, List<String> options) throws IOException, InterruptedException {
        this.launcher = launcher;
        this.folder = folder;
        calx(Stream.concat(Stream.of("init", folder, "--hours", "always", "--http", 0), options.stream())
                .toArray());
    }

    /** Starts it, and waits until it says that it listens. */
    public void start() throws IOException {
        up = process("up", folder).start();
        BufferedReader lines = up.inputReader();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("listening ")) {
                port = URI.create(line.substring("listening ".length())).getPort();
                return;
            }
        }
        throw new IOException("calx up has ended; see " + folder.resolve("log"));
    }

    /** Lists a product and opens the traders' accounts. */
    public void prepare() throws IOException, InterruptedException {
        operate("fixing", "--product", "H100", "--price", "2.50");
        for (int trader = 1; trader <= TRADERS; trader++) {
            operate("account", "open", "--name", "trader-" + trader, "--json");
        }
        for (JsonNode account : operate("account", "list", "--json")) {
            if (account.path("name").asString().startsWith("trader-")) {
                int id = account.path("account").asInt();
                depositAccount = id;
                keys.add(operate("key", "create", "--account", id, "--scopes", "read,trade", "--json"));
                operate("deposit", "--account", id, "--amount", 100_000_000, "--json");
            }
        }
        long deadlineNs = System.nanoTime() + LISTING_TIMEOUT.toNanos();
        try (Wire wire = new Wire(port)) {
            while (order == null && System.nanoTime() - deadlineNs < 0) {
                Thread.sleep(POLL);
                wire.send(Wire.frame(1, "public/get_instruments", "{\"currency\":\"H100\",\"kind\":\"future\"}"));
                JsonNode listed = JsonMapper.shared().readTree(wire.read()).path("result");
                order = listed.size() < 2
                        ? null
                        : OrderStream.order(
                                listed.get(1).path("instrument_name").asString());
            }
        }
    }

    /** Books a deposit by the command line. */
    public void deposit(int number) throws IOException, InterruptedException {
        operate("deposit", "--account", depositAccount, "--amount", number, "--json");
    }

    /** Runs a command that reads a small file. */
    public void priceFile() throws IOException, InterruptedException {
        Path options = Files.writeString(
                folder.resolveSibling("options.csv"),
                "forward,strike,expiryYears,volatility,rate,type\n2.5,2.5,1,0.4,0,call\n");
        calx("price", "--model", "black76", "--input", options);
    }

    /** The CPU time that its processes have used. */
    public Duration cpu() {
        return processes()
                .map(process -> process.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The resident memory of its processes, with mapped files; a page that they share counts once. */
    public long memoryBytes() throws IOException {
        long kib = 0;
        for (ProcessHandle process : processes().toList()) {
            kib += Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kib << 10;
    }

    /** The process of {@code calx up}, and those that it started. */
    public Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(up.toHandle()), up.descendants());
    }

    /** Latencies of orders at a fixed rate, from when each was due, without those of the warm-up. @throws IOException if one fails */
    public Histogram load(int perSecond, Duration warmUp, Duration length) throws IOException, InterruptedException {
        Offered offered = offer(perSecond, warmUp, length);
        if (offered.rejected > 0) {
            throw new IOException(offered.rejected + " orders failed: " + offered.firstError);
        }
        return offered.latenciesNs;
    }

    /** What became of orders. @param firstError empty if none was rejected */
    public record Offered(Histogram latenciesNs, int rejected, String firstError) {}

    /** The same as {@link #load}, where orders may be rejected. */
    public Offered offer(int perSecond, Duration warmUp, Duration length) throws IOException, InterruptedException {
        List<Wire> wires = new ArrayList<>();
        for (JsonNode key : keys) {
            wires.add(signIn(key));
        }
        try (OrderStream orders = new OrderStream(wires, order, perSecond)) {
            Thread.sleep(warmUp);
            int from = orders.due();
            Thread.sleep(length);
            int to = orders.due();
            while (!orders.isAnswered(to)) {
                Thread.sleep(POLL);
            }
            OrderStream.Result result = orders.result(from, to);
            return new Offered(result.latenciesNs(), result.errors(), orders.firstError());
        }
    }

    /** The latency of one order after a silence, in nanoseconds. */
    public long orderAfter(Duration silence) throws IOException, InterruptedException {
        try (Wire wire = signIn(keys.getFirst())) {
            byte[] frame = Wire.frame(1, "private/buy", order);
            Thread.sleep(silence);
            long startNs = System.nanoTime();
            wire.send(frame);
            String answer = wire.read();
            long latencyNs = System.nanoTime() - startNs;
            if (!answer.contains("\"result\"")) {
                throw new IOException("the order failed: " + answer);
            }
            return latencyNs;
        }
    }

    private Wire signIn(JsonNode key) throws IOException {
        Wire wire = new Wire(port);
        wire.signIn(key.path("client_id").asString(), key.path("client_secret").asString());
        return wire;
    }

    private JsonNode operate(Object... arguments) throws IOException, InterruptedException {
        String output = calx(Stream.of(Stream.of("operate"), Arrays.stream(arguments), Stream.of("--dir", folder))
                .flatMap(words -> words)
                .toArray());
        return JsonMapper.shared().readTree(List.of(arguments).contains("--json") ? output : "{}");
    }

    private String calx(Object... arguments) throws IOException, InterruptedException {
        Process command = process(arguments).start();
        String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (command.waitFor() != 0) {
            throw new IOException("calx " + Arrays.toString(arguments) + " failed: " + output);
        }
        return output;
    }

    private ProcessBuilder process(Object... arguments) {
        return new ProcessBuilder(Stream.concat(Stream.of(launcher), Arrays.stream(arguments))
                        .map(String::valueOf)
                        .toList())
                .redirectErrorStream(true);
    }

    /** Stops it as Ctrl-C does. */
    @Override
    public void close() {
        if (up != null) {
            up.toHandle().destroy();
            up.onExit().join();
            CloseHelper.quietClose(up.getInputStream());
        }
    }
}
