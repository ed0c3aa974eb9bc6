package org.calx.bench;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.calx.bench.core.SettlementDay;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench settlement}: a large day's settlement run, beside that of a day with a tenth of its accounts and trades. */
@Command(
        name = "settlement",
        mixinStandardHelpOptions = true,
        description = "Time of the settlement run after a day of very many trades.")
final class SettlementBench implements Callable<Integer> {
    private static final int SMALLER = 10;

    @Option(names = "--accounts", description = "Number of trading accounts (default: ${DEFAULT-VALUE}).")
    private int accounts = 10_000;

    @Option(names = "--instruments", description = "Number of instruments (default: ${DEFAULT-VALUE}).")
    private int instruments = 500;

    @Option(names = "--trades", description = "Trades per day (default: ${DEFAULT-VALUE}).")
    private int trades = 1_000_000;

    @Option(names = "--rounds", description = "Timed days, after one warm-up day (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Override
    public Integer call() {
        if (accounts < SMALLER || instruments < 1 || trades < SMALLER || rounds < 1) {
            throw new IllegalArgumentException(
                    "--accounts and --trades are at least 10, --instruments and --rounds at least 1");
        }
        measure(accounts, trades);
        measure(accounts / SMALLER, trades);
        measure(accounts / SMALLER, trades / SMALLER);
        return 0;
    }

    private void measure(int dayAccounts, int dayTrades) {
        long digest = SettlementDay.run(dayAccounts, instruments, dayTrades, 1).digest();
        List<SettlementDay> days = Stream.generate(() -> SettlementDay.run(dayAccounts, instruments, dayTrades, 1))
                .limit(rounds)
                .toList();
        if (days.stream().anyMatch(day -> day.digest() != digest)) {
            throw new IllegalStateException("the same day has ended in another state");
        }
        System.out.println(new JsonLine()
                .put("bench", "settlement")
                .put("accounts", dayAccounts)
                .put("instruments", instruments)
                .put("trades", dayTrades)
                .put("unit", "ms of processor time")
                .put("run", millis(days, SettlementDay::runNs))
                .put("steps", days.getFirst().stepsNs().length)
                .put("p99Step", millis(days, day -> day.stepsNs()[day.stepsNs().length * 99 / 100]))
                .put("longestStep", millis(days, day -> day.stepsNs()[day.stepsNs().length - 1]))
                .put("digest", Long.toHexString(digest))
                .put("conditions", Conditions.now().json()));
    }

    private static double[] millis(List<SettlementDay> days, Function<SettlementDay, Long> nanos) {
        return days.stream()
                .map(nanos)
                .mapToDouble(ns -> Math.round(ns / 1e4) / 100.0)
                .toArray();
    }
}
