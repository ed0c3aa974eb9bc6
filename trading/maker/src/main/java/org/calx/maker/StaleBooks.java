package org.calx.maker;

import java.util.HashMap;
import java.util.Map;
import org.calx.maker.Picture.Month;
import org.jspecify.annotations.NullMarked;

/** Finds futures whose best bid or offer is older than the last move of the index, and gives them a forward that follows that move. */
@NullMarked
final class StaleBooks {
    /** A narrow book, with the month's index value when it was last current. */
    private record Book(long bidTicks, long askTicks, long indexMicros) {}

    private Map<Integer, Book> books = Map.of();
    private final Map<Integer, Long> forwardsMicros = new HashMap<>();

    void update(Picture picture, long widestSpreadTicks) {
        Map<Integer, Book> before = books;
        books = new HashMap<>();
        forwardsMicros.clear();
        for (Month month : picture.months()) {
            Anchor anchor = picture.anchor(month);
            if (!anchor.followsFixings()) {
                continue;
            }
            int id = month.instrumentId();
            boolean isNarrow = month.bidTicks() != Month.NO_PRICE
                    && month.askTicks() != Month.NO_PRICE
                    && month.askTicks() - month.bidTicks() <= widestSpreadTicks * anchor.baseTicks();
            Book current = new Book(month.bidTicks(), month.askTicks(), anchor.indexMicros());
            Book old = before.get(id);
            boolean isRenewed = old == null
                    || isNarrow && old.bidTicks() != current.bidTicks() && old.askTicks() != current.askTicks();
            long movedMicros = old == null || isRenewed ? 0 : movedMidMicros(old, anchor, month.tickMicros());
            if (old != null && movedMicros > 0) {
                books.put(id, old);
                forwardsMicros.put(id, isNarrow ? movedMicros : anchor.indexMicros());
            } else if (isNarrow) {
                books.put(id, current);
            }
        }
    }

    /** The forward that replaces the middle of a month's book; 0 if the book is current. */
    long forwardMicros(Month month) {
        return forwardsMicros.getOrDefault(month.instrumentId(), 0L);
    }

    /** The old middle after the index's move, less what it had anticipated; 0 if that is within a base tick of where it was. */
    private static long movedMidMicros(Book old, Anchor anchor, long tickMicros) {
        long indexMicros = anchor.indexMicros();
        long midMicros = (old.bidTicks() + old.askTicks()) * tickMicros / 2;
        long premiumMicros = midMicros - old.indexMicros();
        long movedMicros = indexMicros
                + Math.clamp(midMicros - indexMicros, Math.min(0, premiumMicros), Math.max(0, premiumMicros));
        return Math.abs(movedMicros - midMicros) > anchor.baseTicks() * tickMicros ? movedMicros : 0;
    }
}
