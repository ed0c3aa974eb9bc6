package org.calx.bench;

import java.util.concurrent.Callable;
import org.calx.bench.core.CoreVenue;
import org.calx.bench.core.ManyAccounts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench accounts}: the heap of a core with a million accounts, and its longest commands. */
@Command(
        name = "accounts",
        mixinStandardHelpOptions = true,
        description = "Heap and longest commands of a core with many accounts.")
final class AccountsBench implements Callable<Integer> {
    private static final int MIN_HOLDERS = 10_000;

    @Option(names = "--accounts", defaultValue = "1000000", description = "Open and funded accounts.")
    private int accounts;

    @Option(names = "--holders", defaultValue = "100000", description = "Accounts with positions.")
    private int holders;

    @Option(names = "--positions", defaultValue = "4", description = "Positions of each holder, up to 8.")
    private int positions;

    @Option(names = "--instruments", defaultValue = "16384", description = "Instrument capacity.")
    private int instruments;

    @Option(names = "--orders", defaultValue = "1048576", description = "Order capacity.")
    private int orders;

    @Override
    public Integer call() {
        if (holders < MIN_HOLDERS
                || holders % 2 != 0
                || holders > accounts
                || positions < 1
                || positions > CoreVenue.INSTRUMENTS) {
            throw new IllegalArgumentException(
                    "--holders is even and from 10000 to --accounts, --positions from 1 to 8");
        }
        Conditions conditions = Conditions.now();
        JsonLine figures = new JsonLine();
        ManyAccounts.measure(new ManyAccounts.Size(accounts, holders, positions, instruments, orders))
                .forEach((name, value) -> figures.put(name, value.doubleValue()));
        System.out.println(new JsonLine()
                .put("bench", "accounts")
                .put("case", accounts + " accounts, " + holders + " with " + positions + " positions")
                .put("ours", figures)
                .put(
                        "conditions",
                        conditions.json().put("scope", "the core alone, on one thread, without log or gateway")));
        return 0;
    }
}
