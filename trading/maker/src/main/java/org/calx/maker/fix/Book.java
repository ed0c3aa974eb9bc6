package org.calx.maker.fix;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import org.calx.maker.Picture.Month;
import org.calx.model.Side;

/** The best prices of an instrument and its last ones, from full and incremental refreshes. */
final class Book {
    private static final String DELETE = "2";

    private record Level(long ticks, long lots) {}

    /** By MDEntryID, or by its place where it has none; a venue that tells neither tells the best alone. */
    private final Map<String, Level> bids = new HashMap<>();

    private final Map<String, Level> asks = new HashMap<>();
    private long settlementMicros;
    private long middleMicros;
    private long tradeMicros;

    /** Begins a full refresh. */
    void clear() {
        bids.clear();
        asks.clear();
    }

    /** Takes in an entry. @throws MisfitException if its price is between two ticks */
    void tell(Fields entry, BigDecimal tick) {
        boolean isDeleted = entry.is(Tag.MD_UPDATE_ACTION, DELETE);
        switch (entry.text(Tag.MD_ENTRY_TYPE)) {
            case "0" -> set(bids, entry, tick, isDeleted);
            case "1" -> set(asks, entry, tick, isDeleted);
            case "2" -> tradeMicros = isDeleted ? tradeMicros : entry.micros(Tag.MD_ENTRY_PX);
            case "6" -> settlementMicros = isDeleted ? 0 : entry.micros(Tag.MD_ENTRY_PX);
            case "H" -> middleMicros = isDeleted ? 0 : entry.micros(Tag.MD_ENTRY_PX);
            case "J" -> clear();
            default -> {
                // Not asked for.
            }
        }
    }

    private static void set(Map<String, Level> levels, Fields entry, BigDecimal tick, boolean isDeleted) {
        String key = entry.has(Tag.MD_ENTRY_ID) ? entry.text(Tag.MD_ENTRY_ID) : entry.text(Tag.MD_ENTRY_POSITION_NO);
        Level known = levels.get(key);
        if (isDeleted && key.isEmpty() && known != null && entry.has(Tag.MD_ENTRY_PX)) {
            // A better price may have taken the place before the old one was deleted.
            levels.remove(key, new Level(entry.ticks(Tag.MD_ENTRY_PX, tick), known.lots()));
            return;
        }
        // If the new one does not fit, there is none.
        levels.remove(key);
        if (!isDeleted) {
            levels.put(key, new Level(entry.ticks(Tag.MD_ENTRY_PX, tick), entry.whole(Tag.MD_ENTRY_SIZE, 0)));
        }
    }

    /** {@link Month#NO_PRICE} for none. */
    long bestTicks(Side side) {
        long best = Month.NO_PRICE;
        for (Level level : (side == Side.BUY ? bids : asks).values()) {
            if (best == Month.NO_PRICE || side.sign() * (level.ticks() - best) > 0) {
                best = level.ticks();
            }
        }
        return best;
    }

    long bestLots(Side side) {
        long best = bestTicks(side);
        return (side == Side.BUY ? bids : asks)
                .values().stream()
                        .filter(level -> level.ticks() == best)
                        .mapToLong(Level::lots)
                        .sum();
    }

    /** The settlement price as the venue sees it now, or its middle, or the last trade; 0 for none. */
    long markMicros() {
        if (settlementMicros != 0) {
            return settlementMicros;
        }
        return middleMicros != 0 ? middleMicros : tradeMicros;
    }
}
