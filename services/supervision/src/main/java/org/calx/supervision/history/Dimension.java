package org.calx.supervision.history;

import java.util.Locale;

/** The 78 dimensions of an order event, after the order records of MiFIR's RTS 24. */
public enum Dimension {
    // Identity
    ORDER,
    CLIENT_ORDER,
    PARENT,
    LINKED_ORDER,
    LABEL,
    VENUE,
    BOOK,
    INSTRUMENT,
    ISIN,
    PRODUCT,
    // Parties
    MEMBER_LEI,
    ACCOUNT,
    CLIENT,
    CONTROL_GROUP,
    DECISION_MAKER,
    ALGORITHM,
    NON_EXECUTING_BROKER,
    CAPACITY,
    DIRECT_ACCESS,
    LIQUIDITY_PROVISION,
    HEDGER,
    JURISDICTION,
    // Origin
    GATEWAY,
    SESSION,
    KEY,
    PROTOCOL,
    ADDRESS_TOKEN,
    EPOCH,
    COMMAND_SEQUENCE,
    REGISTERED_SOFTWARE,
    // Time
    SENT,
    RECEIVED,
    LOGGED,
    VENUE_TIME,
    BUSINESS_DATE,
    PRIORITY,
    EXPIRY,
    CLOCK_OFFSET,
    // Terms
    SIDE,
    TYPE,
    VALIDITY,
    LIMIT,
    STOP,
    TRIGGER,
    TRAILING_DISTANCE,
    CURRENCY,
    QUANTITY,
    SHOWN,
    MINIMUM,
    POST_ONLY,
    REDUCE_ONLY,
    SELF_MATCH,
    AUCTION_RESTRICTION,
    QUOTE_GROUP,
    // Event
    SEQUENCE,
    KIND,
    INITIATOR,
    STATUS,
    REASON,
    REMAINING,
    QUEUE_PLACE,
    PHASE,
    // Fill
    TRADE,
    PRICE,
    LOTS,
    AGGRESSOR,
    COUNTERPARTY,
    FEE,
    // Context
    BID,
    ASK,
    MARK,
    POSITION,
    MARGIN,
    EQUITY,
    ROUTING_DECISION,
    // Proof
    PROTOCOL_VERSION,
    LEAF_INDEX,
    LEAF_HASH;

    /** Its name in CSV and JSON. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
