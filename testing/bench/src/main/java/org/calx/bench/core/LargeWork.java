package org.calx.bench.core;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.calx.core.trading.QuoteEntry;
import org.calx.model.MarketPhase;
import org.calx.model.MassQuote;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/**
 * Work on very many orders at once, as large as the venue's default limits allow in one command. What it takes to get there is not timed.
 */
public final class LargeWork {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int ORDERS = 100_000;
    private static final int LEVELS = 5_000;
    private static final int SERIES = 1_000;
    private static final int ORDERS_OF_ACCOUNT = 10_000;
    private static final int ACCOUNTS = 32;
    private static final int MAKER = 1;
    private static final int TAKER = 32;
    private static final int MID_TICKS = 250;
    private static final int CROSSED_TICKS = 100;
    private static final long SECOND_NS = 1_000_000_000L;

    /** What is done. */
    public enum Job {
        /** One order takes an offer at each of 5,000 prices. */
        SWEEP_OF_5000_LEVELS,
        /** Ten accounts cancel 10,000 orders each. */
        MASS_CANCEL_OF_100000_ORDERS,
        /** The accounts are stopped instead. */
        KILL_SWITCH_OF_100000_ORDERS,
        /** A market maker moves both sides of 1,000 contracts. */
        QUOTE_OF_1000_SERIES,
        /** A call ends in which 50,000 buyers meet 50,000 sellers at 200 prices. */
        UNCROSS_OF_100000_ORDERS
    }

    /**
     * What a job took, in processor time of its thread.
     *
     * @param totalNs all commands and steps of the log's timer
     * @param longestNs the longest of them
     * @param steps how many they were
     */
    public record Took(long totalNs, long longestNs, int steps) {}

    private final CoreVenue venue =
            new CoreVenue(new VenueLimits(ACCOUNTS, SERIES, 1 << 17, ORDERS_OF_ACCOUNT, 10_000, 4_096, 1_024));
    private final QuoteEntry quotes = new QuoteEntry();
    private long totalNs;
    private long longestNs;
    private int steps;
    private int round;

    /** Opens a venue for them. */
    public LargeWork() {
        venue.upgrade();
        venue.limitOrders(2 * LEVELS, LEVELS, 4 * LEVELS);
        venue.exchange()
                .accountDesk()
                .setQuoteGroup(venue.gateway(), MAKER, new QuoteGroupLimits(SECOND_NS, 0, ORDERS, 0, 0, 0), "all");
        venue.events().requireAccepted();
    }

    /** Does it once. */
    public Took run(Job job) {
        totalNs = 0;
        longestNs = 0;
        steps = 0;
        round++;
        switch (job) {
            case SWEEP_OF_5000_LEVELS -> sweep();
            case MASS_CANCEL_OF_100000_ORDERS -> massCancel();
            case KILL_SWITCH_OF_100000_ORDERS -> kill();
            case QUOTE_OF_1000_SERIES -> quote();
            case UNCROSS_OF_100000_ORDERS -> uncross();
        }
        return new Took(totalNs, longestNs, steps);
    }

    /** Checks all invariants. */
    public void audit() {
        venue.audit();
    }

    private void clock(Runnable command) {
        long beginNs = cpuNs();
        command.run();
        count(cpuNs() - beginNs);
        venue.events().requireAccepted();
    }

    private void clockSteps() {
        long beginNs = cpuNs();
        while (venue.step()) {
            long endNs = cpuNs();
            count(endNs - beginNs);
            beginNs = cpuNs();
        }
    }

    /** Other load on the machine disturbs it less than the clock on the wall, and what takes microseconds can be told with it. */
    private static long cpuNs() {
        return THREADS.getCurrentThreadCpuTime();
    }

    private void count(long passedNs) {
        totalNs += passedNs;
        longestNs = Math.max(longestNs, passedNs);
        steps++;
    }

    private void sweep() {
        Side side = side(0);
        for (int i = 1; i <= LEVELS; i++) {
            venue.enter(MAKER + i % 16, 1, side.opposite(), MID_TICKS + i, 1);
        }
        clock(() -> venue.enter(TAKER, 1, side, side == Side.BUY ? MID_TICKS + LEVELS : MID_TICKS, LEVELS));
    }

    /** Of the order with this number: the other way round each time, so that positions come back to where they were. */
    private Side side(int number) {
        return (number + round) % 2 == 0 ? Side.BUY : Side.SELL;
    }

    private void enterMany() {
        for (int i = 0; i < ORDERS; i++) {
            Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
            int away = 1 + i / 20 % CROSSED_TICKS;
            venue.enter(1 + i % 10, 1 + i / 10 % 8, side, MID_TICKS - side.sign() * away, 1);
        }
    }

    private void massCancel() {
        enterMany();
        for (int id = 1; id <= 10; id++) {
            int account = id;
            clock(() -> venue.exchange().massCancel(venue.gateway(), account, 0));
        }
    }

    private void kill() {
        enterMany();
        for (int id = 1; id <= 10; id++) {
            int account = id;
            clock(() -> venue.exchange().accountDesk().setKillSwitch(venue.gateway(), account, true));
        }
        clockSteps();
        for (int id = 1; id <= 10; id++) {
            venue.exchange().accountDesk().setKillSwitch(venue.gateway(), id, false);
        }
    }

    private void quote() {
        for (int first = 1; first <= SERIES; first += MassQuote.MAX_QUOTES) {
            quotes.begin(MAKER, 1, 0, false);
            for (int id = first; id < first + MassQuote.MAX_QUOTES; id++) {
                int away = 2 + (id + round) % 3;
                quotes.add(id, MID_TICKS - away, 10, MID_TICKS + away, 10);
            }
            clock(() -> venue.exchange().massQuote(venue.gateway(), quotes));
        }
    }

    private void uncross() {
        venue.exchange().massCancel(venue.gateway(), MAKER, 0);
        venue.setPhase(MarketPhase.AUCTION);
        for (int i = 0; i < ORDERS; i++) {
            Side side = side(i);
            int beyond = i / 20 % CROSSED_TICKS;
            venue.enter(1 + i % 20, 1, side, MID_TICKS + side.sign() * beyond, 1);
        }
        clock(() -> venue.setPhase(MarketPhase.OPEN));
        clockSteps();
    }
}
