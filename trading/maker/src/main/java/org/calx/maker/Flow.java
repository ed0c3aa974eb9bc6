package org.calx.maker;

import java.util.Arrays;
import org.calx.model.Side;

/**
 * Something that happened in a book, or to a command of the maker, in the venue's own order. Fills are replayed by it, and decisions
 * depend on it only where {@link FlowSettings} are armed.
 *
 * @param timeNs log time
 * @param id of an order, or the number of a command
 */
public record Flow(Kind kind, long timeNs, int instrumentId, long id, Side side, long priceTicks, long lots) {
    /** Begins its line in a recording. */
    static final String LINE = "f ";

    private static final Kind[] KINDS = Kind.values();
    private static final Side[] SIDES = Side.values();
    private static final long[] KIND_WORDS =
            RecordingLine.keys(Arrays.stream(KINDS).map(Kind::name));
    private static final long[] SIDE_WORDS =
            RecordingLine.keys(Arrays.stream(SIDES).map(Side::name));

    /** What has happened. */
    public enum Kind {
        /** Another's order goes to the back of its price, after trading with what it reaches. */
        REST,
        /** The same without trading: it was there before, or came in a call. */
        QUEUE,
        /** Another's order has so many lots left in its place. */
        LEFT,
        /** The same after the maker has taken from it. */
        TAKEN,
        /** Another has taken, or wanted to, so many lots up to a price. */
        HIT,
        /** The maker has traded. */
        FILL,
        /** The venue has taken a quote of the maker away, and not for its protection. */
        PULLED,
        /** A command of the last decision has left; of instrument 0 for a mass quote. */
        SENT,
        /** The venue has refused a side of the command that arrives next, and not for a freeze. */
        REFUSED,
        /** The venue has carried a command out. */
        ARRIVED,
        /** Another's order with this id has traded as the aggressor. Unlike {@link #HIT}, it is always executed. */
        TRADED
    }

    String text() {
        return LINE + kind + " " + timeNs + " " + instrumentId + " " + id + " " + side + " " + priceTicks + " " + lots;
    }

    /** @param line behind its first word @throws IllegalArgumentException if it has none */
    static Flow read(RecordingLine line) {
        int kind = line.choice(KIND_WORDS);
        long timeNs = line.whole();
        int instrumentId = line.id();
        long id = line.whole();
        int side = line.choice(SIDE_WORDS);
        long priceTicks = line.whole();
        long lots = line.whole();
        if (kind < 0 || side < 0 || lots < 0 || line.hasMore()) {
            throw new IllegalArgumentException("flow has a kind, time, instrument, id, side, price and lots from 0 on");
        }
        return new Flow(KINDS[kind], timeNs, instrumentId, id, SIDES[side], priceTicks, lots);
    }
}
