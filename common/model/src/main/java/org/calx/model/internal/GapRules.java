package org.calx.model.internal;

/**
 * What counts as an outage, and how far numbers skip after a loss. A skip depends on the time, which is the only thing that differs between
 * two restores of one backup. It passes every lost number if numbers were used more slowly, on average, than its rate.
 */
public final class GapRules {
    /** A shorter break is no outage. */
    public static final long MIN_OUTAGE_NS = 60_000_000_000L;

    /** How many gaps the exchange and its views remember. */
    public static final int KEPT_GAPS = 64;

    private static final long SECOND_NS = 1_000_000_000L;

    /** 2020-01-01. */
    private static final long ORIGIN_NS = 1_577_836_800L * SECOND_NS;

    private static final long DEALS_PER_S = 100;
    private static final long TRADES_PER_S = 1_000_000;
    private static final long STEADY_ORDERS_PER_S = 1_000;
    private static final long PEAK_ORDERS_PER_S = 1_000_000;
    private static final long MIN_ORDER_BURST = 20_000_000;
    private static final long SECONDS_PER_ACCOUNT = 2;
    private static final long ACCOUNT_BURST = 1_024;
    private static final long ACCOUNT_CYCLE = 16_384;

    private GapRules() {}

    /** The last skipped number of things that people make by hand: one a second. It has nine digits until 2051. */
    public static long lastRareNumber(long nowNs) {
        return Math.max(0, nowNs - ORIGIN_NS) / SECOND_NS;
    }

    /** The same for services' deals and payments. It stays below 2^40. */
    public static long lastDealNumber(long nowNs) {
        return Math.max(0, nowNs - ORIGIN_NS) / (SECOND_NS / DEALS_PER_S);
    }

    /** The last rare number at the time of a {@link #lastDealNumber}. */
    public static long rareNumberAt(long dealNumber) {
        return dealNumber / DEALS_PER_S;
    }

    /** The same for trades and journal entries. It stays below 2^53. */
    public static long lastTradeNumber(long nowNs) {
        return Math.max(0, nowNs - ORIGIN_NS) / (SECOND_NS / TRADES_PER_S);
    }

    /** How many order sequences to skip. They have only 39 bits, so the step follows the lost time and the venue's orders so far. */
    public static long skippedOrders(long lostNs, long lastSequence) {
        long lostS = -Math.floorDiv(-lostNs, SECOND_NS);
        return lostS * STEADY_ORDERS_PER_S + Math.min(lostS * PEAK_ORDERS_PER_S, MIN_ORDER_BURST + lastSequence);
    }

    /**
     * How many account numbers to skip. Each costs a row of the core's tables, so the part that separates two restores is cyclic.
     *
     * @param freeAccounts the rows above the highest number, which bound what the lost history can have used
     */
    public static long skippedAccounts(long lostNs, int freeAccounts) {
        long steps = lostNs / SECOND_NS / SECONDS_PER_ACCOUNT;
        return Math.min(freeAccounts, ACCOUNT_BURST + steps) + steps % ACCOUNT_CYCLE;
    }
}
