package org.calx.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.bench.load.Connections;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench connections}: what each user who is online costs a gateway. */
@Command(
        name = "connections",
        mixinStandardHelpOptions = true,
        description = "Heap, native memory and CPU of a gateway for each WebSocket and subscription.")
final class ConnectionsBench implements Callable<Integer> {
    private static final List<String> JVM = List.of("-Xmx4g", "-XX:+UseZGC", "-XX:ZCollectionIntervalMinor=5");

    @Option(names = "--users", defaultValue = "19000", description = "WebSockets; fewer than the limit of open files.")
    private int users;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (users < 4 || users > 60_000) {
            throw new IllegalArgumentException("--users is from 4 to 60000");
        }
        Conditions conditions = Conditions.now();
        JsonLine figures = new JsonLine();
        Connections.measure(users, JVM).forEach((name, value) -> figures.put(name, value.doubleValue()));
        System.out.println(new JsonLine()
                .put("bench", "connections")
                .put("case", users + " users, figures for each")
                .put("ours", figures)
                .put(
                        "conditions",
                        conditions.json().put("jvm", String.join(" ", JVM)).put("scope", "loopback, no TLS")));
        return 0;
    }
}
