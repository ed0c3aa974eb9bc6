package org.calx.bench.maker;

import java.util.List;
import java.util.SplittableRandom;
import org.calx.api.client.ExchangeClient;
import org.calx.view.duty.DutyDay;
import org.calx.view.duty.DutySeries;

/** Tries a maker's duty to answer: asks for prices only in options in which its quotes are missing or wider than the duty allows. It never trades. */
final class Asker implements AutoCloseable {
    /** Sender and account that the demo keeps for a visitor. */
    static final int VISITOR = 111;

    /** The least that the exchange takes. */
    private static final long STANDS_NS = 1_000_000_000;

    /** Five stand at once, of the eight that an account may have. */
    private static final long EVERY_NS = 200_000_000;

    private final ExchangeClient client;
    private final SplittableRandom random;
    private long nextNs;

    Asker(ExchangeClient client, long seed) {
        this.client = client;
        random = new SplittableRandom(seed);
    }

    /** Whether it is time for {@link #ask}. */
    boolean isDue(long nowNs) {
        return nowNs >= nextNs;
    }

    /** Asks in one such option, if there is one; the times are by chance, so that they do not fall in with the maker's looks. */
    void ask(List<DutyDay> duties, long nowNs) {
        client.poll();
        nextNs = nowNs + random.nextLong(3 * EVERY_NS / 4, 5 * EVERY_NS / 4);
        List<DutySeries> missing = duties.stream()
                .flatMap(day -> day.series().stream())
                .filter(series -> series.instrument.isOpen() && !series.isQuoted())
                .toList();
        if (!missing.isEmpty()) {
            int instrumentId =
                    missing.get(random.nextInt(missing.size())).instrument.spec.instrumentId();
            client.requestQuote(VISITOR, instrumentId, 0, 1, STANDS_NS, true);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
