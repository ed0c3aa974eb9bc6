package org.calx.maker;

import java.util.Arrays;
import org.calx.model.Quote;
import org.calx.pricing.vanilla.ValueColumns;

/**
 * Quotes around what options are worth. The distance comes from vega and what is held of it; it is never below the least, so that no quote is on
 * the wrong side of the value. What stands near enough is left alone.
 *
 * <p>It works in short passes over columns, each of which keeps its arrays in registers; the few options in which quotes are owed follow by themselves.
 */
final class Quoter {

    private final MakerSettings settings;

    Quoter(MakerSettings settings) {
        this.settings = settings;
    }

    /** Fills the rows of a month. */
    void quote(QuotedMonth month, QuoteRows rows) {
        MonthValues values = month.values;
        int from = month.firstRow;
        int to = from + values.size();
        Arrays.fill(rows.distances, from, to, QuotedSide.NOTHING);
        if (!values.month().isOpen() || !values.isFitted()) {
            Arrays.fill(rows.bidLots, from, to, Quote.UNCHANGED);
            Arrays.fill(rows.askLots, from, to, Quote.UNCHANGED);
            return;
        }
        price(month, rows.bidTicks, rows.askTicks);
        for (int i : month.owedOptions) {
            narrow(month, i, rows);
        }
        uncross(month, rows);
        month.bids.compare(from, rows, settings.slackTicks());
        month.asks.compare(from, rows, settings.slackTicks());
        for (int i : month.owedOptions) {
            compareOwed(month, i, rows);
        }
    }

    private void price(QuotedMonth month, long[] bidTicks, long[] askTicks) {
        MonthValues values = month.values;
        double least = month.widening() * settings.leastHalfTicks() / 2.0;
        double tick = values.tickSize();
        double hedgeTicks = month.widening() * settings.hedgeCost() * values.halfSpreadTicks();
        double bidAdverse = month.bidAdverseTicks;
        double askAdverse = month.askAdverseTicks;
        double[] bidPerVega = month.bidTicksPerVega;
        double[] askPerVega = month.askTicksPerVega;
        ValueColumns worth = values.values();
        int first = month.firstRow;
        for (int i = 0; i < bidPerVega.length; i++) {
            double value = worth.price(i) / tick;
            double vega = worth.vega(i);
            double own = month.ownWidening[i];
            double hedge = own * hedgeTicks * Math.abs(worth.delta(i));
            bidTicks[first + i] =
                    (long) Math.floor(value - own * atLeast(least, bidPerVega[i] * vega) - hedge - bidAdverse);
            askTicks[first + i] =
                    (long) Math.ceil(value + own * atLeast(least, askPerVega[i] * vega) + hedge + askAdverse);
        }
    }

    /** {@link Math#max} without its care for zeros. */
    private static double atLeast(double least, double ticks) {
        return ticks > least ? ticks : least;
    }

    /** Brings the prices of an option as near as its duty asks for. */
    private static void narrow(QuotedMonth month, int i, QuoteRows rows) {
        int row = month.firstRow + i;
        double value = month.values.values().price(i) / month.values.tickSize();
        long ask = rows.askTicks[row];
        // A bid is owed even for what is worth less than the least price.
        long bid = Math.max(1, rows.bidTicks[row]);
        long tooWide = Math.max(0, ask - bid - month.mostTicks(i, bid));
        // Both sides come nearer by their shares of the distance, so that what is held still leans the quote.
        long nearer = Math.round(tooWide * Math.max(0, value - bid) / Math.max(1, ask - bid));
        rows.bidTicks[row] = bid + nearer;
        rows.askTicks[row] = ask - tooWide + nearer;
    }

    /** Keeps each offer above its bid, and lets the side that moves away go first. */
    private static void uncross(QuotedMonth month, QuoteRows rows) {
        int first = month.firstRow;
        for (int i = 0; i < month.values.size(); i++) {
            long askTicks = rows.askTicks[first + i];
            rows.askFirst[first + i] = month.asks.isBehind(i, askTicks);
            if (askTicks <= rows.bidTicks[first + i]) {
                rows.askTicks[first + i] = rows.bidTicks[first + i] + 1;
            }
        }
    }

    /** What would be wider or smaller than a duty allows may not stand. */
    private void compareOwed(QuotedMonth month, int i, QuoteRows rows) {
        int row = month.firstRow + i;
        long bidTicks = rows.bidTicks[row];
        long askTicks = rows.askTicks[row];
        long slackTicks =
                Math.min(settings.slackTicks(), Math.max(0, month.mostTicks(i, bidTicks) - askTicks + bidTicks) / 2);
        long bidOff = month.bids.distance(i, bidTicks, month.owedLots(i), slackTicks);
        long askOff = month.asks.distance(i, askTicks, month.owedLots(i), slackTicks);
        rows.bidLots[row] = month.bids.lots(i, bidTicks, bidOff);
        rows.askLots[row] = month.asks.lots(i, askTicks, askOff);
        rows.distances[row] = Math.max(bidOff, askOff);
    }
}
