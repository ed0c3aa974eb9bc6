package org.calx.bench.core;

import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import org.HdrHistogram.Histogram;
import org.calx.api.event.ExchangeEvent;
import org.calx.core.contract.NumericBounds;
import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.Currency;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** A core with many funded accounts, some of which hold positions: what it takes of the heap, and how long its commands last. */
public final class ManyAccounts {
    private static final int MARK_TICKS = 250;
    private static final long DEPOSIT_MICROS = NumericBounds.MAX_CASH_MICROS / VenueLimits.MAX_ACCOUNTS / 2;
    private static final int ORDERS = 200_000;
    private static final int ORDERS_PER_MARK = 2_000;
    private static final double NS_PER_MS = 1e6;

    /**
     * The size of the venue.
     *
     * @param holders accounts with positions, an even number
     * @param positions of each holder, at most {@value CoreVenue#INSTRUMENTS}
     * @param instruments capacity; {@value CoreVenue#INSTRUMENTS} are listed
     * @param orders capacity
     */
    public record Size(int accounts, int holders, int positions, int instruments, int orders) {}

    private final Size size;
    private final Map<String, Number> figures = new LinkedHashMap<>();
    private final long emptyBytes = heapBytes();
    private final CoreVenue venue;

    private ManyAccounts(Size size) {
        this.size = size;
        venue = new CoreVenue(limits(2, CoreVenue.INSTRUMENTS, 16));
        venue.upgrade();
    }

    /** Builds the venue and works it. @return each figure by a name that has its unit */
    public static Map<String, Number> measure(Size size) {
        Map<String, Number> figures = new ManyAccounts(size).run();
        measureMirror(size, figures);
        return figures;
    }

    private static VenueLimits limits(int accounts, int instruments, int orders) {
        VenueLimits usual = VenueLimits.defaults();
        return new VenueLimits(
                accounts,
                instruments,
                orders,
                usual.maxOrdersPerAccount(),
                usual.maxFillsPerCommand(),
                usual.commandWindow(),
                usual.clientOrderIdWindow());
    }

    private Map<String, Number> run() {
        long beforeBytes = heapBytes();
        beforeBytes =
                per("bytesPerInstrumentSlot", size.instruments, beforeBytes, () -> raise(2, size.instruments, 16));
        beforeBytes = per("bytesPerOrderSlot", size.orders, beforeBytes, () -> raise(2, size.instruments, size.orders));
        beforeBytes = per(
                "bytesPerAccountSlot",
                size.accounts,
                beforeBytes,
                () -> raise(size.accounts, size.instruments, size.orders));
        beforeBytes = per("bytesPerOpenAccount", size.accounts, beforeBytes, this::openAccounts);
        per("bytesPerHolder", size.holders, beforeBytes, this::openPositions);
        figures.put("coreHeapMiB", heapBytes() - emptyBytes >> 20);
        trade();
        venue.setPhase(MarketPhase.CLOSED);
        longest(
                "settleInstrumentMs",
                CoreVenue.INSTRUMENTS,
                i -> venue.operate(new OperatorCommand.SettleInstrument(i + 1, CoreVenue.DAY)));
        longest("serialiseStateMs", 1, _ -> venue.exchange().stateDigest());
        longest("raiseLimitsMs", 1, _ -> raise(size.accounts, size.instruments, size.orders + 1));
        venue.audit();
        return figures;
    }

    private void raise(int accounts, int instruments, int orders) {
        VenueLimits usual = VenueLimits.defaults();
        venue.operate(new RaiseLimits(
                accounts, instruments, orders, usual.maxOrdersPerAccount(), usual.maxFillsPerCommand()));
    }

    private void openAccounts() {
        for (int id = 3; id <= size.accounts; id++) {
            venue.operate(new OperatorCommand.OpenAccount(id, "account " + id));
            venue.operate(new OperatorCommand.Deposit(id, Currency.USD, DEPOSIT_MICROS));
        }
    }

    /** Holders are spread over all ids, and trade in pairs. */
    private void openPositions() {
        for (int holder = 0; holder < size.holders; holder += 2) {
            for (int position = 0; position < size.positions; position++) {
                cross(holder, instrumentOf(holder, position));
            }
        }
    }

    private void cross(int holder, int instrumentId) {
        venue.enter(accountOf(size, holder), instrumentId, Side.BUY, MARK_TICKS, 1);
        venue.enter(accountOf(size, holder + 1), instrumentId, Side.SELL, MARK_TICKS, 1);
    }

    private static int accountOf(Size size, int holder) {
        return 1 + (int) ((long) holder * size.accounts / size.holders);
    }

    private static int instrumentOf(int holder, int position) {
        return 1 + (holder / 2 + position) % CoreVenue.INSTRUMENTS;
    }

    /** Random holders trade while marks move and state images run. The timer's steps are timed like commands. */
    private void trade() {
        SplittableRandom random = new SplittableRandom(1);
        Histogram trades = new Histogram(3);
        Histogram marks = new Histogram(3);
        Histogram steps = new Histogram(3);
        for (int order = 0; order < ORDERS; order += 2) {
            int holder = 2 * random.nextInt(size.holders / 2);
            int instrumentId = instrumentOf(holder, random.nextInt(size.positions));
            time(trades, () -> cross(holder, instrumentId));
            if (order % ORDERS_PER_MARK == 0) {
                time(marks, () -> venue.mark(instrumentId, 2_490_000 + 1_000L * random.nextInt(20)));
            }
            long startNs = System.nanoTime();
            if (venue.step()) {
                steps.recordValue(System.nanoTime() - startNs);
            }
        }
        figures.put("twoOrdersMedianMicros", trades.getValueAtPercentile(50) / 1e3);
        figures.put("twoOrdersP99Micros", trades.getValueAtPercentile(99) / 1e3);
        figures.put("twoOrdersMaxMs", trades.getMaxValue() / NS_PER_MS);
        figures.put("markMaxMs", marks.getMaxValue() / NS_PER_MS);
        figures.put("timerStepMaxMs", steps.getMaxValue() / NS_PER_MS);
    }

    /** What a gateway's mirror needs for the same accounts, before any position or history. */
    private static void measureMirror(Size size, Map<String, Number> figures) {
        long emptyBytes = heapBytes();
        VenueMirror mirror = new VenueMirror(Detail.HISTORY);
        mirror.onEvent(
                0, 0, true, new ExchangeEvent.VenueOpened(1, limits(size.accounts, size.instruments, size.orders)));
        for (int id = 1; id <= size.accounts; id++) {
            mirror.onEvent(0, 0, true, new ExchangeEvent.AccountOpened(id, "account " + id));
        }
        figures.put("mirrorBytesPerAccount", (heapBytes() - emptyBytes) / size.accounts);
        Reference.reachabilityFence(mirror);
    }

    private long per(String name, int count, long beforeBytes, Runnable work) {
        work.run();
        long afterBytes = heapBytes();
        figures.put(name, (afterBytes - beforeBytes) / count);
        return afterBytes;
    }

    private void longest(String name, int times, IntConsumer work) {
        Histogram durations = new Histogram(3);
        for (int i = 0; i < times; i++) {
            int index = i;
            time(durations, () -> work.accept(index));
        }
        figures.put(name, durations.getMaxValue() / NS_PER_MS);
    }

    private static void time(Histogram durations, Runnable work) {
        long startNs = System.nanoTime();
        work.run();
        durations.recordValue(System.nanoTime() - startNs);
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
