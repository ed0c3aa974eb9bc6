package org.calx.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What {@code bench all} runs, and the figures that it takes from each run. */
final class Headlines {
    private static final String OURS = "ours.median";
    private static final String PEER = "peerValue.median";

    private static final List<Run> EXCHANGE = List.of(
            new Run(
                    "core --case mixed --warmups 4 --iterations 5 --commands 500000",
                    Figure.of(
                            "commands a second",
                            "",
                            "ours.commandsPerSecond",
                            "exchange-core",
                            "peerValue.commandsPerSecond"),
                    Figure.of(
                            "commands a CPU second",
                            "",
                            "ours.commandsPerCpuSecond",
                            "exchange-core",
                            "peerValue.commandsPerCpuSecond")),
            new Run(
                    "binary --warmup 15 --seconds 3",
                    Figure.of(
                            "orders a second, one connection",
                            "",
                            "calx.ordersPerSecond",
                            "echo through the log",
                            "echo.ordersPerSecond"),
                    Figure.of("the same", "", "calx.ordersPerSecond", "JSON", "json.ordersPerSecond"),
                    Figure.of("the same", "", "calx.ordersPerSecond", "Parity", "parity.ordersPerSecond"),
                    Figure.of(
                            "round trip at 10,000 a second, p50",
                            "µs",
                            "calx.p50Us",
                            "echo through the log",
                            "echo.p50Us"),
                    Figure.of("the same", "µs", "calx.p50Us", "JSON", "json.p50Us"),
                    Figure.of("the same", "µs", "calx.p50Us", "Parity", "parity.p50Us")),
            new Run(
                    "gateway --neighbours ORDERS_OF_ONE_CONNECTION --warmup 40 --seconds 8",
                    Figure.of("JSON orders a second, one WebSocket", "", "ordersASecond", "bare echo", "echoesASecond"),
                    Figure.of(
                            "JSON round trip at 5,000 a second, p50",
                            "µs",
                            "roundTrip.p50Us",
                            "bare echo",
                            "echoRoundTrip.p50Us")),
            new Run(
                    "gateway --neighbours SUBSCRIBERS --warmup 10 --seconds 10",
                    Figure.of("a book update to 5,000 subscribers, p99", "ms", "p99", "bare broadcast", "bare.p99")),
            new Run(
                    "failover --kills 2 --heartbeat-ms 1000 --seconds 0",
                    Figure.of(
                            "leader killed until the next answer, worse of two",
                            "ms",
                            "ours.worst",
                            "echo service",
                            "peerValue.worst")),
            new Run("snapshot --rounds 4", Figure.of("pause with a million orders", "{ours.median} ms")),
            new Run(
                    "load --warmup 30 --seconds 5 --phases STEADY,JOIN --joiners GATEWAY",
                    Figure.of("a million accounts, 2,000 orders a second, p99", "{p99} ms")
                            .in("\"case\":\"STEADY\""),
                    Figure.of("a gateway joins it", "{seconds} s; others' p99 {p99} ms, {errors} rejected")
                            .in("\"case\":\"JOIN\"")));

    private static final List<Run> SERVICES = List.of(
            new Run(
                    "grid --book-only --matches 2000",
                    Figure.of(
                            "a lease match among 100,000 orders, p99",
                            "ms",
                            "matchP99Ms",
                            "among 10,000",
                            "smallMatchP99Ms"),
                    Figure.of("that market's upkeep, each second", "{upkeepMsPerSecond} ms")),
            new Run(
                    "grid-start --rentals 3",
                    Figure.of("`job run` until its first output", "{p50} s"),
                    Figure.of("`instance start` of a stopped instance until a login has run", "{instance.p50} s"),
                    Figure.of("upload of 2 GiB", "MiB/s", "upload.mib_per_s", "curl", "upload.curl_mib_per_s"),
                    Figure.of(
                            "peak memory of client and venue in it",
                            "{upload.peak_kib/1024} and {upload.venue_peak_kib/1024} MiB"),
                    Figure.of("what a URL adds to a request, p50", "{url.added_p50_ms} ms"),
                    Figure.of(
                            "an order beside a download through a URL, p50",
                            "ms",
                            "url.order_beside_p50_ms",
                            "alone",
                            "url.order_p50_ms"),
                    Figure.of("SSH throughput", "MiB/s", "ssh.mib_per_s", "direct", "ssh.direct_mib_per_s"),
                    Figure.of("SSH login", "s", "ssh.login_s", "direct", "ssh.direct_login_s")),
            new Run(
                    "pricing --only black76-five --warmup 5 --seconds 1",
                    Figure.of("Black-76 with four Greeks", "ns", OURS, "Strata", PEER)
                            .in("strata")),
            new Run("maker", Figure.of("a tick to 1,000 option quotes, p50 and p99", "{median} and {p99} µs")),
            new Run(
                    "consortium",
                    Figure.of(
                            "entries a second, four validators",
                            "",
                            "entriesPerSecond",
                            "CometBFT's kvstore",
                            "kvstoreEntriesPerSecond")));

    /** One command. @param arguments of {@code calx bench} */
    record Run(List<String> arguments, List<Figure> figures) {
        Run(String arguments, Figure... figures) {
            this(List.of(arguments.split(" ")), List.of(figures));
        }

        String name() {
            return arguments.getFirst();
        }
    }

    private Headlines() {}

    /** In the table's order. @param workload the order stream of {@code bench matching}, or null to leave that out */
    static List<Run> runs(Path workload) {
        List<Run> runs = new ArrayList<>();
        if (workload != null) {
            runs.add(new Run(
                    List.of("matching", "--workload=" + workload, "--peer=exchange-core", "--forks=1"),
                    List.of(Figure.of("a command of the order book", "ns", OURS, "exchange-core", PEER))));
        }
        runs.addAll(EXCHANGE);
        runs.addAll(SERVICES);
        return runs;
    }
}
