package org.calx.broker.internal;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.Series;
import org.calx.broker.internal.orders.RejectCause;

/** What a venue reports about its instruments, its business days and the broker's account. All of it may repeat. */
public sealed interface VenueNews {
    /** Instruments that the broker trades, or may trade if it follows the venue. */
    record Listed(List<Series> series) implements VenueNews {}

    /** The parts of spreads, quarters and years, by symbol. It precedes their {@link Listed}. */
    record Composed(Map<String, List<Part>> parts) implements VenueNews {}

    /** The tick that settings count, by product; 0 if it is the tick itself. */
    record BaseTicks(Map<String, Long> micros) implements VenueNews {}

    /** What the buyer of one lot gets of another instrument. Only a spread's second leg has negative lots. */
    record Part(String symbol, long lots) {}

    /** The cause of a child's rejection. It precedes the report. */
    record Rejected(long childId, RejectCause cause) implements VenueNews {}

    /** The size of a contract, from a venue that gives no other terms. */
    record Sized(String symbol, long unitsPerLotMicros) implements VenueNews {}

    /** A configured symbol cannot be traded. */
    record Unlisted(String symbol, String reason) implements VenueNews {}

    /** Margin parameters by symbol. */
    record Risks(Map<String, Risk> risks) implements VenueNews {}

    /** The stated stress by symbol. */
    record Stresses(Map<String, Stress> stresses) implements VenueNews {}

    /**
     * How far the stated stress moves an instrument's month, per unit.
     *
     * @param future the symbol of that month
     */
    record Stress(String future, long fallMicros, long riseMicros, boolean canBeNegative) {
        /** Of an instrument without stress margin. */
        public static final Stress NONE = new Stress("", 0, 0, false);
    }

    /** What counts against the requirement of the broker's own account: its margin balance and guarantees. */
    record Cover(long micros) implements VenueNews {}

    /**
     * The broker's part of the venue's default fund.
     *
     * @param announcedMicros what will be required after a running notice; without one, what is required now
     */
    record DefaultFund(long requiredMicros, long paidMicros, long announcedMicros) implements VenueNews {}

    /** Every book is still as it was last reported. */
    record Unchanged() implements VenueNews {}

    /** An instrument trades again after a halt or a close. */
    record Reopened(String symbol) implements VenueNews {}

    /** A resting child now has this total quantity, in the venue's lots. */
    record Reduced(long childId, long totalLots) implements VenueNews {}

    /** The venue has rejected a request to exercise, or it was not sent. */
    record NotExercised(long requestId, String reason) implements VenueNews {}

    /** @param openDay the first business date that is not fully settled, in days since 1970 */
    record Days(long openDay, List<Settlement> settlements) implements VenueNews {}

    /** Rows of the account's transaction log, oldest first. */
    record Ledger(List<Row> rows) implements VenueNews {}

    /**
     * The state of the connection to a client's own account.
     *
     * @param fault why it cannot be used; empty if it can
     */
    record AccountState(String client, String fault) implements VenueNews {}

    /** Rows of the transaction log of a client's own account, oldest first. */
    record AccountLedger(String client, List<Row> rows) implements VenueNews {}

    /** The clients whose own accounts could not be read with the ledgers and days that follow. It replaces the last such list. */
    record Unread(List<String> clients) implements VenueNews {}

    /**
     * The margin parameters of an instrument.
     *
     * @param lossMicros what a long lot loses in each of the 16 scenarios
     * @param calendarMicros the charge for one calendar spread
     * @param shortOptionMicros the minimum for one short option
     */
    record Risk(List<Long> lossMicros, long calendarMicros, long shortOptionMicros) {}

    /** A daily settlement price, or the final one. */
    record Settlement(String symbol, long day, long priceMicros, boolean isFinal) {}

    /**
     * A change of the account.
     *
     * @param type the venue's word, {@link #OWN_TRADE} or {@link #OPENING}
     * @param symbol empty if only cash has moved
     * @param positionLots afterwards
     */
    record Row(
            long id,
            long timestampMs,
            String type,
            String symbol,
            long positionLots,
            long priceMicros,
            long cashMicros,
            long feeMicros) {
        /** A fill of a child order. */
        public static final String OWN_TRADE = "own_trade";
        /** Its cash is the balance when the broker first read the log. */
        public static final String OPENING = "opening";
    }

    /**
     * What the journal has of a followed venue.
     *
     * @param day the first business date whose settlements are wanted; 0 for the venue's current one
     * @param ledgerId the last row, or -1 if the log has never been read
     */
    record Position(long day, long ledgerId, long ledgerMs) {}
}
