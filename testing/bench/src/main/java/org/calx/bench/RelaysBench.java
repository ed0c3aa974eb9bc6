package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.calx.bench.load.LaunchedVenue;
import org.calx.bench.load.RelayFleet;
import org.calx.bench.load.RelayLoad;
import org.calx.bench.load.Traders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench relays}. It fails if a subscriber misses an update on an open connection. */
@Command(
        name = "relays",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description =
                "WebSockets that follow a book through relays while a venue answers orders and a relay is killed. Needs Linux.")
final class RelaysBench implements Callable<Integer> {
    /** Also after the kill. A process may open 20,000 files. */
    private static final int MAX_PER_RELAY = 17_000;

    @Option(names = "--subscribers", description = "WebSockets, over loopback.")
    int subscribers = 100_000;

    @Option(names = "--rate", description = "Orders a second.")
    int rate = 2_000;

    @Option(names = "--warmup", paramLabel = "SECONDS", description = "Orders before the subscribers connect.")
    int warmupSeconds = 30;

    @Option(names = "--updates", description = "Updates that each subscriber gets before the kill.")
    int updates = 6;

    @Option(names = "--interval", paramLabel = "SECONDS", description = "Time between two updates.")
    int intervalSeconds = 5;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (IntStream.of(subscribers, rate, warmupSeconds, updates, intervalSeconds)
                .anyMatch(value -> value < 1)) {
            throw new IllegalArgumentException("every option must be at least 1");
        }
        int count = 1 + Math.ceilDiv(subscribers, MAX_PER_RELAY);
        JsonLine result = new JsonLine()
                .put("bench", "relays")
                .put(
                        "conditions",
                        Conditions.now()
                                .json()
                                .put("relayJvm", RelayFleet.JVM)
                                .put("scope", "loopback, no TLS, not signed in"))
                .put("subscribers", subscribers)
                .put("relays", count + 1)
                .put("ordersPerSecond", rate)
                .put("updateIntervalSeconds", intervalSeconds);
        Path launcher = Path.of(System.getProperty("calx.root", "."), "calx");
        Path parent = Files.createTempDirectory("calx-relays");
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
        try (LaunchedVenue venue = new LaunchedVenue(launcher, parent.resolve("venue"), List.of());
                RelayFleet relays = new RelayFleet()) {
            Files.writeString(venue.folder().resolve("venue.conf"), RelayFleet.TRUST, StandardOpenOption.APPEND);
            venue.start();
            Traders traders = new Traders(venue);
            relays.start(launcher, venue, count);
            traders.offer(rate, Duration.ofSeconds(warmupSeconds));
            try (RelayLoad load = new RelayLoad(venue, traders, relays, (name, value) -> {
                System.err.println("bench: " + name + " " + value);
                result.put(name, value.longValue());
            })) {
                Duration interval = Duration.ofSeconds(intervalSeconds);
                load.connect(subscribers);
                load.steady(rate, updates, interval);
                load.killRelay(rate, interval.multipliedBy(2));
            }
        } finally {
            System.out.println(result);
            IoUtil.delete(parent.toFile(), true);
        }
        return 0;
    }
}
