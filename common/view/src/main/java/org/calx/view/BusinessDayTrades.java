package org.calx.view;

/** What has traded in an instrument on one business date; prices in ticks, quantities in lots. */
public final class BusinessDayTrades {
    private int day = Integer.MIN_VALUE;
    private Candle trades = new Candle(0);

    /** The candle of a trade on this date, which does not go back. */
    Candle on(int businessDay) {
        if (businessDay != day) {
            day = businessDay;
            trades = new Candle(0);
        }
        return trades;
    }

    /** The last date with a trade, days since 1970-01-01. */
    int day() {
        return day;
    }

    /** Whether anything has traded on this date; if not, the prices mean nothing. */
    public boolean areOf(int businessDay) {
        return businessDay == day && trades.volumeLots() != 0;
    }

    /** Lots traded on this date. */
    public long volumeLots(int businessDay) {
        return areOf(businessDay) ? trades.volumeLots() : 0;
    }

    /** The first price. */
    public long openTicks() {
        return trades.openTicks();
    }

    /** The highest price. */
    public long highTicks() {
        return trades.highTicks();
    }

    /** The lowest price. */
    public long lowTicks() {
        return trades.lowTicks();
    }

    /** The sum of price times lots on this date. */
    public long costTicks(int businessDay) {
        return (areOf(businessDay) ? trades : new Candle(0)).costTicks();
    }
}
