package org.calx.maker;

import static org.calx.model.Quote.UNCHANGED;

import java.util.List;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.model.Side;

/** The own quotes of a month on one side, by the number of their option: as the last picture had them, and what was sent since then. */
final class QuotedSide {
    /** A quote that may stay as it is. */
    static final long NOTHING = -1;

    /** In place of the lots of a side that waits for an answer. */
    private static final long BUSY = -1;

    private final Side side;
    private final long[] heldLots;
    private final long[] ticks;
    private final long[] lots;
    private final boolean[] isBusy;

    /** Most lots that limits, rules and events leave; after {@link #size} the lots of a quote, or {@link #BUSY}. */
    private final long[] allowedLots;

    QuotedSide(Side side, List<Option> options, long mostHeldLots) {
        this.side = side;
        heldLots = new long[options.size()];
        ticks = new long[heldLots.length];
        lots = new long[heldLots.length];
        allowedLots = new long[heldLots.length];
        isBusy = new boolean[heldLots.length];
        for (int i = 0; i < heldLots.length; i++) {
            Quote quote = of(options.get(i), side);
            heldLots[i] = options.get(i).holding().lots() * side.sign();
            allowedLots[i] = Math.max(0, mostHeldLots - heldLots[i]);
            ticks[i] = quote.priceTicks();
            lots[i] = quote.isWorking() ? quote.lots() : 0;
            isBusy[i] = quote.isBusy();
        }
    }

    static Quote of(Option option, Side side) {
        return side == Side.BUY ? option.bid() : option.ask();
    }

    /** Whether there is a quote, whose price would be behind this one if it stayed. */
    boolean isBehind(int i, long priceTicks) {
        return lots[i] != 0 & priceTicks > ticks[i];
    }

    /** Leaves what an action leaves of this side. */
    void restrain(Limit.Action action) {
        for (int i = 0; i < allowedLots.length; i++) {
            restrain(i, action);
        }
    }

    /** The same for one option. */
    void restrain(int i, Limit.Action action) {
        allowedLots[i] = switch (action) {
            case WARN, STOP_SIDE -> allowedLots[i];
            case STOP_BIDS -> side == Side.BUY ? 0 : allowedLots[i];
            case STOP_OFFERS -> side == Side.SELL ? 0 : allowedLots[i];
            case STOP -> Math.clamp(-heldLots[i], 0, allowedLots[i]);
            case CANCEL, FLATTEN -> 0;
        };
    }

    /** Leaves no quote in an option. */
    void stop(int i) {
        allowedLots[i] = 0;
    }

    /** Settles the lots of each quote until the next picture; nothing restrains them afterwards. */
    void size(long[] mostLots) {
        for (int i = 0; i < allowedLots.length; i++) {
            allowedLots[i] = isBusy[i] ? BUSY : Math.min(mostLots[i], allowedLots[i]);
        }
    }

    /**
     * Compares all quotes with the prices that are wanted, as if nothing were owed.
     *
     * @param first row of the month's first option
     * @param wanted has the prices; gets lots, and the distance of each row where this side's is greater
     */
    void compare(int first, QuoteRows wanted, long slackTicks) {
        long[] wantedTicks = side == Side.BUY ? wanted.bidTicks : wanted.askTicks;
        long[] wantedLots = side == Side.BUY ? wanted.bidLots : wanted.askLots;
        long[] distances = wanted.distances;
        long sign = side.sign();
        for (int i = 0; i < ticks.length; i++) {
            long priceTicks = wantedTicks[first + i];
            long tooFar = (priceTicks - ticks[i]) * sign;
            long quoteLots = allowedLots[i];
            long distance = Math.abs(tooFar);
            // Most rows of a tick that are not left alone have a quote at another price.
            boolean hasMoved =
                    (quoteLots - 1 | lots[i] - 1 | priceTicks - 1) >= 0 && (tooFar | slackTicks - tooFar) < 0;
            if (!hasMoved) {
                distance = distance(i, priceTicks, 0, slackTicks);
                quoteLots = lots(i, priceTicks, distance);
            }
            wantedLots[first + i] = quoteLots;
            distances[first + i] = Math.max(distances[first + i], distance);
        }
    }

    /** The lots of a row as {@link org.calx.model.Quote} has them. @param distance of {@link #distance} */
    long lots(int i, long priceTicks, long distance) {
        if (distance == NOTHING) {
            return UNCHANGED;
        }
        return priceTicks < 1 ? 0 : allowedLots[i];
    }

    /**
     * How many ticks a quote is off, {@link #NOTHING} if it may stay: it may be a little further from the value than it should, but never
     * nearer, and have half of its lots left and no fewer than are owed.
     *
     * @param priceTicks below 1 for no quote
     */
    long distance(int i, long priceTicks, long owedLots, long slackTicks) {
        long wantedLots = allowedLots[i];
        if (wantedLots == BUSY) {
            return NOTHING;
        }
        if (wantedLots == 0 || priceTicks < 1) {
            return lots[i] == 0 ? NOTHING : Long.MAX_VALUE;
        }
        if (lots[i] == 0) {
            return 1;
        }
        long tooFar = side == Side.BUY ? priceTicks - ticks[i] : ticks[i] - priceTicks;
        boolean isNear = tooFar >= 0 && tooFar <= slackTicks;
        boolean hasEnough = 2 * lots[i] >= wantedLots && lots[i] >= Math.min(owedLots, wantedLots);
        return isNear && hasEnough && lots[i] <= wantedLots ? NOTHING : Math.abs(tooFar);
    }

    /** Takes in what was sent, which stands from then on as far as is known until the next picture. @param newLots as a row has them */
    void set(int i, long newTicks, long newLots) {
        if (newLots != UNCHANGED) {
            ticks[i] = newTicks;
            lots[i] = newLots;
        }
    }

    /** The same for all rows of the month. @param first row of its first option */
    void setAll(int first, long[] newTicks, long[] newLots) {
        for (int i = 0; i < ticks.length; i++) {
            set(i, newTicks[first + i], newLots[first + i]);
        }
    }

    /** What was sent in words. */
    Decision decision(Option option, long newTicks, long newLots) {
        long orderId = of(option, side).orderId();
        if (newLots == 0) {
            return new Decision.Cancel(option.instrumentId(), side, orderId);
        }
        return orderId == 0
                ? new Decision.Place(option.instrumentId(), side, newTicks, newLots)
                : new Decision.Amend(option.instrumentId(), side, orderId, newTicks, newLots);
    }
}
