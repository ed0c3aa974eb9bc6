package org.calx.connect.internal.fix;

import java.math.BigDecimal;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Tag;
import org.calx.connect.internal.AverageTerms;

/** An instrument's bids, offers, last prices and trading status, from full and incremental refreshes. */
public final class Book {
    /** OpenCloseSettlFlag of an entry from the previous business day. */
    private static final String PREVIOUS_DAY = "4";

    /**
     * A trade, settlement or mid price.
     *
     * @param micros 0 for none
     * @param refresh number of the refresh that brought it, 0 if the venue calls it old
     * @param date MDEntryDate, empty if not sent
     */
    public record Price(long micros, long refresh, String date, boolean isSettlement) {
        private static final Price NONE = new Price(0, -1, "", false);
    }

    private static final Set<String> OPEN = Set.of("3", "17", "23");
    /** SecurityTradingStatus of indications and imbalances, which say nothing of whether it trades. */
    private static final Set<String> INFORMATIVE =
            Set.of("5", "6", "7", "8", "9", "10", "12", "13", "14", "15", "16", "20");

    /** In the Text of a SecurityStatus from Calx. */
    private static final Pattern AVERAGE =
            Pattern.compile("\\bfixed-part=(\\d{1,12}(?:\\.\\d{1,6})?) variance-years=(\\d{1,3}(?:\\.\\d+)?)(?!\\S)");

    private static final int MICRO_DIGITS = 6;

    /** The request that feeds it, or empty. */
    String requestId = "";

    boolean isRejected;
    boolean hasSnapshot;
    private final Names names;
    private final BigDecimal tick;
    private final boolean isFull;
    private final Levels bids;
    private final Levels asks;
    private boolean isOpen = true;
    private Price settlement = Price.NONE;
    private Price middle = Price.NONE;
    private Price trade = Price.NONE;
    private AverageTerms average = AverageTerms.NONE;

    /** @param isFull whether it has all levels, and not only the best */
    public Book(Names names, BigDecimal tick, boolean isFull) {
        this.names = names;
        this.tick = tick;
        this.isFull = isFull;
        bids = new Levels(true, isFull);
        asks = new Levels(false, isFull);
    }

    public Names names() {
        return names;
    }

    /** Whether the instrument trades, and the venue gives its market data. */
    public boolean isOpen() {
        return isOpen && !isRejected;
    }

    /** Whether a snapshot has come since it was last requested. */
    public boolean hasSnapshot() {
        return hasSnapshot;
    }

    void setStatus(Fields fields) {
        String status = fields.text(Tag.SECURITY_TRADING_STATUS);
        if (!status.isEmpty() && !INFORMATIVE.contains(status)) {
            isOpen = OPEN.contains(status);
        }
    }

    /** The terms of the last status that had any. */
    public AverageTerms average() {
        return average;
    }

    void setAverage(Fields status) {
        Matcher terms = AVERAGE.matcher(status.text(Tag.TEXT));
        if (terms.find()) {
            average = new AverageTerms(
                    new BigDecimal(terms.group(1)).movePointRight(MICRO_DIGITS).longValueExact(),
                    OptionalDouble.of(Double.parseDouble(terms.group(2))));
        }
    }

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
    void apply(Fields entry, long refresh) {
        setStatus(entry);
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
            case "" -> {
                if (isFull
                        && !isSnapshot
                        && !entry.is(Tag.MD_UPDATE_ACTION, Levels.NEW)
                        && entry.has(Tag.MD_ENTRY_ID)) {
                    throw Levels.unknownEntry();
                }
            }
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

    /** The best price of a side, or the argument if it is empty. */
    public long bestTicks(boolean isBid, long none) {
        return (isBid ? bids : asks).bestTicks(none);
    }

    public long bestLots(boolean isBid) {
        return (isBid ? bids : asks).bestLots();
    }

    /** The quantity at each price of a side, best first. */
    public NavigableMap<Long, Long> lotsByTicks(boolean isBid) {
        return (isBid ? bids : asks).lotsByTicks();
    }

    /** 0 for none. */
    public long settlementMicros() {
        return settlement.micros();
    }

    /**
     * The venue's mid price, else the later of the last trade and the settlement price, which most venues fix once a day.
     *
     * @param prefersTrade decides when both came in one refresh without telling dates
     */
    public Price latest(boolean prefersTrade) {
        if (middle.micros() != 0) {
            return middle;
        }
        boolean hasDates = !trade.date().isEmpty() && !settlement.date().isEmpty();
        int order = hasDates ? trade.date().compareTo(settlement.date()) : 0;
        order = order == 0 ? Long.compare(trade.refresh(), settlement.refresh()) : order;
        return order > 0 || order == 0 && prefersTrade ? trade : settlement;
    }
}
