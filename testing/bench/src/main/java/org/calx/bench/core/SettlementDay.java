package org.calx.bench.core;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.model.ClearingOrder;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/**
 * A day's trades between random accounts in random instruments, and its settlement run: the close, a price for each instrument, variation, and
 * a look at every account for margin calls.
 *
 * @param runNs the whole run, on the thread's clock of processor time
 * @param stepsNs its commands and steps of the timer, the shortest first
 * @param digest of the state afterwards, whose books have been audited
 */
public record SettlementDay(long runNs, long[] stepsNs, long digest) {
    private static final long HOUR_NS = 3_600_000_000_000L;

    /** Trades and settles. */
    public static SettlementDay run(int accounts, int instruments, int trades, long seed) {
        CoreVenue venue = new CoreVenue(new VenueLimits(accounts, instruments, 1_024, 64, 100, 4_096, 16));
        venue.upgrade();
        venue.operate(new OperatorCommand.SetMarginCallTime(HOUR_NS));
        Random random = new Random(seed);
        for (int trade = 0; trade < trades; trade++) {
            int id = 1 + random.nextInt(instruments);
            long ticks = random.nextInt(240, 261);
            long lots = 1 + random.nextInt(10);
            venue.enter(1 + random.nextInt(accounts), id, Side.SELL, ticks, lots);
            venue.enter(1 + random.nextInt(accounts), id, Side.BUY, ticks, lots);
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        LongStream.Builder times = LongStream.builder().add(threads.getCurrentThreadCpuTime());
        venue.setPhase(MarketPhase.CLOSED);
        for (int id = 1; id <= instruments; id++) {
            venue.operate(
                    new ClearingOrder.SetSettlementPrice(id, CoreVenue.DAY, random.nextLong(2_400_000, 2_600_000)));
            times.add(threads.getCurrentThreadCpuTime());
            venue.operate(new OperatorCommand.SettleInstrument(id, CoreVenue.DAY));
            times.add(threads.getCurrentThreadCpuTime());
        }
        while (venue.step()) {
            times.add(threads.getCurrentThreadCpuTime());
        }
        long[] ns = times.build().toArray();
        venue.audit();
        long[] stepsNs = IntStream.range(1, ns.length)
                .mapToLong(i -> ns[i] - ns[i - 1])
                .sorted()
                .toArray();
        return new SettlementDay(
                ns[ns.length - 1] - ns[0], stepsNs, venue.exchange().stateDigest());
    }
}
