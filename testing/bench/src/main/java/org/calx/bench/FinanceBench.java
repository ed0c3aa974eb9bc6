package org.calx.bench;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.calx.finance.api.Investing.PoolTerms;
import org.calx.finance.api.Investing.Tranche;
import org.calx.finance.pool.PoolSimulation;
import org.calx.finance.pool.Waterfall;
import org.calx.model.Currency;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench finance}. */
@Command(
        name = "finance",
        mixinStandardHelpOptions = true,
        description = "Simulate a pool of loans through its waterfall on one thread, and then ten times the loans.")
final class FinanceBench implements Runnable {
    private static final int MONTHS = 60;
    private static final int PRINCIPAL = 1_000_000;

    @Option(names = "--paths", defaultValue = "10000", description = "Paths of the index.")
    private int paths;

    @Option(names = "--loans", defaultValue = "100", description = "Loans in the smaller pool.")
    private int loans;

    @Override
    public void run() {
        double seconds = measure(loans);
        System.out.printf(Locale.ROOT, "ten times the loans take %.1f times as long%n", measure(10 * loans) / seconds);
    }

    private double measure(int count) {
        Random random = new Random(1);
        List<PoolSimulation.Credit> credits = Stream.generate(() -> new PoolSimulation.Credit(
                        PRINCIPAL,
                        random.nextDouble(0.08, 0.14),
                        MONTHS,
                        random.nextDouble(0.2, 0.6),
                        PRINCIPAL * random.nextDouble(0.7, 1.2)))
                .limit(count)
                .toList();
        PoolTerms terms = new PoolTerms(
                List.of(tranche("0.7", "0.06"), tranche("0.2", "0.09"), tranche("0.1", "0")),
                new BigDecimal("0.005"),
                new BigDecimal("0.02"),
                new BigDecimal("0.15"));
        long startNs = System.nanoTime();
        PoolSimulation.Outcome outcome = new PoolSimulation(0.3, 0, 0.6, 2, paths, 1)
                .run(credits, Waterfall.of(terms, Currency.MICROS * PRINCIPAL * count), 0);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        double[] loss = outcome.expectedLoss();
        System.out.printf(
                Locale.ROOT,
                "%,d paths of %,d loans over %d months: %.2f s; expected loss A %.2f%%, B %.2f%%, C %.2f%%%n",
                paths,
                count,
                MONTHS,
                seconds,
                100 * loss[0],
                100 * loss[1],
                100 * loss[2]);
        return seconds;
    }

    private static Tranche tranche(String share, String rate) {
        return new Tranche(new BigDecimal(share), new BigDecimal(rate));
    }
}
