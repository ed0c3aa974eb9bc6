package org.calx.bench;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.bench.core.CoreVenue;
import org.calx.bench.core.PayoffVenue;
import org.calx.model.Digest;
import org.calx.model.PayoffEngine;
import org.calx.model.PayoffTerms;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench contracts}: the expiry of a programmable payoff beside an option's, its cost to plain orders, and hostile modules. */
@Command(
        name = "contracts",
        mixinStandardHelpOptions = true,
        description = "Settlement of a programmable payoff beside an option's, and the time of hostile modules.")
final class ContractsBench implements Callable<Integer> {
    private static final int WARM_UP_ROUNDS = 5;
    private static final int ORDERS = 100_000;

    /** A module up to its code section: one page of memory, and the exported function {@code payoff}. */
    private static final String PREAMBLE =
            "0061736d01000000010a0160057f7f7f7f7f017e030201000503010001070a01067061796f66660000";

    @Option(names = "--holders", description = "Accounts with a position (default: ${DEFAULT-VALUE}).")
    private int holders = 10_000;

    @Option(names = "--rounds", description = "Timed rounds, after five to warm up (default: ${DEFAULT-VALUE}).")
    private int rounds = 11;

    @Override
    public Integer call() {
        if (holders < 2 || rounds < 1) {
            throw new IllegalArgumentException("--holders is at least 2, and --rounds at least 1");
        }
        hostile("loop", module("03400c000b4200"));
        hostile("recursion", module("200020012002200320041000"));
        hostile("memory growth", module("0340410140001a0c000b4200"));
        hostile("memory fill", module("03404100410041808004fc0b000c000b4200"));
        hostile("largest module", module("0340" + "200029030042017f1a".repeat(1_800) + "0c000b4200"));
        hostile("huge module", new byte[100_000_000]);
        settlement();
        orders();
        return 0;
    }

    private static byte[] module(String instructions) {
        String body = "00" + instructions + "0b";
        String section = "01" + length(body) + body;
        return HexFormat.of().parseHex(PREAMBLE + "0a" + length(section) + section);
    }

    /** In two bytes of LEB128. */
    private static String length(String hex) {
        return "%02x%02x".formatted(hex.length() / 2 & 0x7F | 0x80, hex.length() / 2 >> 7);
    }

    /** Admission and a run. The first module also pays for loading the engine's classes. */
    private void hostile(String name, byte[] code) {
        PayoffEngine engine = PayoffEngine.installed();
        PayoffTerms terms = new PayoffTerms(new Digest(0, 0, 0, 0), 1, 0, PayoffTerms.MAX_FUEL, 0, List.of());
        double[] millis = new double[WARM_UP_ROUNDS + rounds];
        String outcome = "REJECTED";
        boolean isAdmitted = true;
        for (int round = 0; round < millis.length; round++) {
            long startNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            isAdmitted = round == 0 || !isAdmitted ? engine.admits(code) : isAdmitted;
            if (isAdmitted && round > 0) {
                outcome = engine.run(code, terms, new long[1], new long[0])
                        .outcome()
                        .name();
            }
            millis[round] = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNs) / 1e6;
        }
        System.out.println(line("hostile")
                .put("module", name)
                .put("outcome", outcome)
                .put("admissionMs", millis[0])
                .put("firstRunMs", millis[1])
                .put("medianRunMs", median(millis)));
    }

    private void settlement() {
        int count = WARM_UP_ROUNDS + rounds;
        PayoffVenue venue = new PayoffVenue(holders, 2 * count);
        int[] ids = IntStream.range(0, 2 * count)
                .map(i -> i % 2 == 0 ? venue.listOption() : venue.listPayoff())
                .toArray();
        Arrays.stream(ids).forEach(venue::distribute);
        venue.endMonth();
        double[][] millis = new double[2][count];
        for (int i = 0; i < ids.length; i++) {
            millis[i % 2][i / 2] = venue.expireNs(ids[i]) / 1e6;
        }
        venue.audit();
        System.out.println(line("settlement")
                .put("holders", holders)
                .put("optionMs", median(millis[0]))
                .put("payoffMs", median(millis[1]))
                .put("ratio", median(millis[1]) / median(millis[0]))
                .put("conditions", Conditions.now().json()));
    }

    private void orders() {
        List<PayoffVenue> venues = Stream.generate(() -> new PayoffVenue(CoreVenue.ACCOUNTS, 1))
                .limit(3)
                .toList();
        venues.get(1).distribute(venues.get(1).listOption());
        venues.get(2).distribute(venues.get(2).listPayoff());
        double[][] nanos = new double[venues.size()][WARM_UP_ROUNDS + rounds];
        for (int i = 0; i < venues.size() * nanos[0].length; i++) {
            nanos[i % venues.size()][i / venues.size()] =
                    venues.get(i % venues.size()).orderNs(ORDERS);
        }
        System.out.println(line("orders")
                .put("futuresOnlyNs", median(nanos[0]))
                .put("besideOptionNs", median(nanos[1]))
                .put("besidePayoffNs", median(nanos[2])));
    }

    private static JsonLine line(String part) {
        return new JsonLine().put("bench", "contracts").put("part", part);
    }

    private double median(double[] values) {
        return Arrays.stream(values).skip(WARM_UP_ROUNDS).sorted().toArray()[rounds / 2];
    }
}
