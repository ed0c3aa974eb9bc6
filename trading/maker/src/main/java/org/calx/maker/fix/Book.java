package org.calx.maker.fix;

import java.math.BigDecimal;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.maker.Picture.Month;
import org.calx.model.Side;

/** The best prices of an instrument and its last ones, from full and incremental refreshes. */
final class Book {
    /** OpenCloseSettlFlag of an entry from the previous business day. */
    private static final String PREVIOUS_DAY = "4";

    /**
     * A trade, settlement or mid price.
     *
     * @param micros 0 for none
     * @param refresh number of the refresh that brought it, 0 if the venue calls it old
     * @param date MDEntryDate, empty if not sent
     */
    record Price(long micros, long refresh, String date, boolean isSettlement) {
        private static final Price NONE = new Price(0, -1, "", false);
    }

    private final Levels bids = new Levels(Side.BUY);
    private final Levels asks = new Levels(Side.SELL);
    private Price settlement = Price.NONE;
    private Price middle = Price.NONE;
    private Price trade = Price.NONE;

    /** Begins a full refresh. */
    void clear() {
        bids.clear();
        asks.clear();
    }

    /** Whether an entry addresses a bid or offer of this book by its MDEntryID. */
    boolean has(Fields entry) {
        return bids.has(entry) || asks.has(entry);
    }

    /** Takes in an entry. @param refresh number of its message, from 1 @throws MisfitException if its price is between two ticks */
    void tell(Fields entry, BigDecimal tick, long refresh) {
        String type = entry.text(Tag.MD_ENTRY_TYPE);
        // MDEntryType is required only for a New.
        if (type.isEmpty() && has(entry)) {
            type = bids.has(entry) ? "0" : "1";
        }
        boolean isSnapshot = !entry.has(Tag.MD_UPDATE_ACTION);
        boolean isDeleted = entry.is(Tag.MD_UPDATE_ACTION, Levels.DELETE);
        switch (type) {
            case "0", "1" -> {
                Levels levels = "0".equals(type) ? bids : asks;
                if (isSnapshot) {
                    levels.add(entry, tick);
                } else {
                    levels.update(entry, tick);
                }
            }
            case "2" -> trade = isDeleted ? trade : price(entry, refresh, isSnapshot ? trade : Price.NONE);
            case "6" -> settlement = isDeleted ? Price.NONE : price(entry, refresh, settlement);
            case "H" -> middle = isDeleted ? Price.NONE : price(entry, refresh, middle);
            case "J" -> clear();
            default -> {
                // Not asked for.
            }
        }
    }

    /** A price that is only repeated is no newer for it. */
    private static Price price(Fields entry, long refresh, Price known) {
        long micros = entry.micros(Tag.MD_ENTRY_PX);
        long age = entry.is(Tag.OPEN_CLOSE_SETTL_FLAG, PREVIOUS_DAY) ? 0 : refresh;
        return micros == known.micros()
                ? known
                : new Price(micros, age, entry.text(Tag.MD_ENTRY_DATE), entry.is(Tag.MD_ENTRY_TYPE, "6"));
    }

    /** {@link Month#NO_PRICE} for none. */
    long bestTicks(Side side) {
        return (side == Side.BUY ? bids : asks).bestTicks();
    }

    long bestLots(Side side) {
        return (side == Side.BUY ? bids : asks).bestLots();
    }

    /** 0 for none. */
    long settlementMicros() {
        return settlement.micros();
    }

    /**
     * The venue's mid price, else the later of the last trade and the settlement price, which most venues fix once a day.
     *
     * @param prefersTrade decides when both came in one refresh without telling dates
     */
    Price latest(boolean prefersTrade) {
        if (middle.micros() != 0) {
            return middle;
        }
        boolean hasDates = !trade.date().isEmpty() && !settlement.date().isEmpty();
        int order = hasDates ? trade.date().compareTo(settlement.date()) : 0;
        order = order == 0 ? Long.compare(trade.refresh(), settlement.refresh()) : order;
        return order > 0 || order == 0 && prefersTrade ? trade : settlement;
    }
}
