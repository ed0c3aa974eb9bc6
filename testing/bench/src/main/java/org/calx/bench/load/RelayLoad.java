package org.calx.bench.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Wire;
import org.calx.gateway.rpc.ErrorCode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The phases of {@code bench relays}. Subscribers watch one future, whose book changes at a fixed interval, while traders trade another. */
public final class RelayLoad implements AutoCloseable {
    private static final int MAX_PER_PROCESS = 17_000;
    private static final List<String> JVM = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final RelayFleet relays;
    private final Traders traders;
    private final BiConsumer<String, Long> figures;
    private final List<Program> watchers = new ArrayList<>();
    private final Wire quoter;
    private final String symbol;
    private int subscribers;
    private long disconnectsAtStart;

    /** Prepares a load that passes each figure on as soon as it is measured. */
    public RelayLoad(LaunchedVenue venue, Traders traders, RelayFleet relays, BiConsumer<String, Long> figures)
            throws IOException, InterruptedException {
        this.relays = relays;
        this.traders = traders;
        this.figures = figures;
        quoter = traders.signIn(venue.port(), 1).getFirst();
        symbol = call("public/get_instruments", "{\"currency\":\"H100\",\"kind\":\"future\"}")
                .at("/2/instrument_name")
                .asString();
    }

    /** Connects the subscribers, and measures the time and memory that they take. */
    public void connect(int count) throws IOException, InterruptedException {
        subscribers = count;
        long heapBytes = relays.lastHeapBytes();
        long residentBytes = relays.residentBytes();
        long kernelBytes = RelayFleet.procBytes("meminfo", "Slab:");
        long cpuMicros = relays.cpuMicros();
        long startNs = System.nanoTime();
        String ports = relays.ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        for (int from = 0; from < count; from += MAX_PER_PROCESS) {
            String to = Integer.toString(Math.min(count, from + MAX_PER_PROCESS));
            watchers.add(
                    new Program(JVM, Watchers.class, "book." + symbol + ".raw", ports, Integer.toString(from), to));
        }
        disconnectsAtStart = awaitAll(0).disconnects();
        figures.accept("disconnectsWhileConnecting", disconnectsAtStart);
        figures.accept(
                "connectMs", Duration.ofNanos(System.nanoTime() - startNs).toMillis());
        figures.accept("connectRelayCpuMicrosEach", (relays.cpuMicros() - cpuMicros) / count);
        figures.accept("idleRelayMiB", residentBytes / (relays.ports.size() + 1) >> 20);
        figures.accept("addedResidentBytesEach", (relays.residentBytes() - residentBytes) / count);
        // Both ends of each connection are on this machine.
        figures.accept("kernelBytesEach", (RelayFleet.procBytes("meminfo", "Slab:") - kernelBytes) / count / 2);
        figures.accept("liveHeapBytesEach", (relays.lastHeapBytes() - heapBytes) * relays.ports.size() / count);
    }

    /** Sends orders and updates, and checks that every subscriber has got every update. */
    public void steady(int ordersPerSecond, int updates, Duration interval) throws IOException, InterruptedException {
        long cpuMicros = relays.cpuMicros();
        CompletableFuture<Traders.Offered> orders = offer(ordersPerSecond, interval.multipliedBy(updates));
        for (int i = 0; i < updates; i++) {
            changeBook();
            Thread.sleep(interval);
        }
        Watchers.Report report = awaitAll(changeId());
        figures.accept("updatesDelivered", report.updates());
        figures.accept("updateP99Ms", report.p99Ms());
        figures.accept("updateRelayCpuMicrosEach", (relays.cpuMicros() - cpuMicros) / report.updates());
        figures.accept("allResidentBytesEach", relays.residentBytes() / subscribers);
        note("orders", orders.join());
        if (report.updates() != (long) updates * subscribers
                || report.gaps() > 0
                || report.disconnects() > disconnectsAtStart) {
            throw new IllegalStateException("subscribers were disconnected, or have missed updates: " + report);
        }
    }

    /** Kills a relay as an update goes out. Exactly its subscribers must notice, and all must arrive at the gateway's book. */
    public void killRelay(int ordersPerSecond, Duration length) throws IOException, InterruptedException {
        CompletableFuture<Traders.Offered> orders = offer(ordersPerSecond, length);
        changeBook();
        long startNs = System.nanoTime();
        relays.killLast();
        changeBook();
        awaitAll(changeId());
        figures.accept(
                "recoveryMs", Duration.ofNanos(System.nanoTime() - startNs).toMillis());
        changeBook();
        Watchers.Report report = awaitAll(changeId());
        long reconnected = report.disconnects() - disconnectsAtStart;
        figures.accept("reconnected", reconnected);
        figures.accept("gaps", report.gaps());
        note("ordersAtKill", orders.join());
        if (report.gaps() > 0 || reconnected != subscribers / relays.ports.size()) {
            throw new IllegalStateException("the kill has affected other subscribers: " + report);
        }
    }

    private CompletableFuture<Traders.Offered> offer(int perSecond, Duration length) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return traders.offer(perSecond, length);
                    } catch (IOException | InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private void note(String name, Traders.Offered orders) {
        figures.accept(name + "Answered", orders.latenciesNs().getTotalCount());
        figures.accept(name + "Rejected", (long) orders.rejected());
        figures.accept(name + "P50Micros", orders.latenciesNs().getValueAtPercentile(50) / 1_000);
        figures.accept(name + "P99Micros", orders.latenciesNs().getValueAtPercentile(99) / 1_000);
    }

    /** Waits until every subscriber has this change, and adds up the updates since the last wait. */
    private Watchers.Report awaitAll(long changeId) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Watchers.Report sum = new Watchers.Report(-1, 0, 0, 0, 0);
        while (sum.oldestChangeId() < changeId) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new IllegalStateException("subscribers have not reached change " + changeId + ": " + sum);
            }
            Thread.sleep(POLL);
            sum = new Watchers.Report(Long.MAX_VALUE, 0, 0, sum.updates(), sum.p99Ms());
            watchers.forEach(process -> process.tell("report"));
            for (Program process : watchers) {
                sum = sum.plus(Watchers.Report.parse(process.line()));
            }
        }
        return sum;
    }

    private void changeBook() throws IOException, InterruptedException {
        call("private/buy", OrderStream.order(symbol));
    }

    private long changeId() throws IOException, InterruptedException {
        return call("public/get_order_book", "{\"instrument_name\":\"" + symbol + "\"}")
                .path("change_id")
                .asLong();
    }

    /** Repeats a call that an overloaded gateway has not executed. */
    private JsonNode call(String method, String params) throws IOException, InterruptedException {
        while (true) {
            quoter.send(Wire.frame(1, method, params));
            JsonNode answer = JsonMapper.shared().readTree(quoter.read());
            if (answer.has("result")) {
                return answer.get("result");
            }
            if (Stream.of(ErrorCode.BUSY, ErrorCode.QUEUE_FULL, ErrorCode.TOO_MANY_REQUESTS)
                    .noneMatch(error -> error.code() == answer.at("/error/code").asInt())) {
                throw new IOException(method + " failed: " + answer);
            }
            Thread.sleep(POLL);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(watchers);
        CloseHelper.quietClose(quoter);
    }
}
