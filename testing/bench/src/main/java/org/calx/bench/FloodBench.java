package org.calx.bench;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.calx.bench.load.Flood;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench flood}: from a flooding client's first order to its disconnection. */
@Command(
        name = "flood",
        mixinStandardHelpOptions = true,
        description = "Time until an overloaded gateway disconnects a client that floods it with orders.")
final class FloodBench implements Callable<Integer> {
    private static final double NS_PER_MS = 1e6;

    @Option(names = "--clients", defaultValue = "30", description = "Clients that flood, one after another.")
    private int clients;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (clients < 1 || clients > 400) {
            throw new IllegalArgumentException("--clients is from 1 to 400");
        }
        Conditions conditions = Conditions.now();
        Histogram cutOffNs = Flood.measure(clients);
        System.out.println(new JsonLine()
                .put("bench", "flood")
                .put("case", clients + " clients")
                .put("unit", "ms")
                .put("p50", cutOffNs.getValueAtPercentile(50) / NS_PER_MS)
                .put("max", cutOffNs.getMaxValue() / NS_PER_MS)
                .put("conditions", conditions.json().put("scope", "default limits; the exchange takes no commands")));
        return 0;
    }
}
