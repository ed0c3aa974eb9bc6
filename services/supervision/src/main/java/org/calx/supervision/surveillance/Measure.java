package org.calx.supervision.surveillance;

import java.util.Locale;

/** What is counted for each control group and day. Rules in CEL use these names in lower case; the anomaly model uses all. */
public enum Measure {
    ORDERS,
    AMENDS,
    CANCELS,
    REJECTS,
    FILLS,
    ORDERED_LOTS,
    MAX_ORDER_LOTS,
    BOUGHT_LOTS,
    SOLD_LOTS,
    TAKEN_LOTS,
    CLOSING_LOTS,
    BLOCK_LOTS,
    SELF_TRADES,
    SELF_MATCHES_PREVENTED;

    /** Its name in rules and results. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
