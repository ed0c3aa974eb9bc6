package org.calx.view;

/** What has traded in an instrument on one business date; prices in ticks, quantities in lots. */
public final class BusinessDayTrades {
    private int day = Integer.MIN_VALUE;
    private long openTicks;
    private long highTicks;
    private long lowTicks;
    private long volumeLots;

    void add(int businessDay, long priceTicks, long lots) {
        if (businessDay != day) {
            day = businessDay;
            openTicks = priceTicks;
            highTicks = priceTicks;
            lowTicks = priceTicks;
            volumeLots = 0;
        }
        highTicks = Math.max(highTicks, priceTicks);
        lowTicks = Math.min(lowTicks, priceTicks);
        volumeLots = Math.addExact(volumeLots, lots);
    }

    /** Whether anything has traded on this date; if not, the prices mean nothing. */
    public boolean areOf(int businessDay) {
        return businessDay == day;
    }

    /** Lots traded on this date. */
    public long volumeLots(int businessDay) {
        return areOf(businessDay) ? volumeLots : 0;
    }

    /** The first price. */
    public long openTicks() {
        return openTicks;
    }

    /** The highest price. */
    public long highTicks() {
        return highTicks;
    }

    /** The lowest price. */
    public long lowTicks() {
        return lowTicks;
    }
}
