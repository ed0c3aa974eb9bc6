package org.calx.bridge.internal.money;

import java.util.Locale;

/**
 * The types of the bridge's entries. Each deal is a {@code transfer} with the pocket {@code amount}. Every leg has the transfer's whole
 * amount, and its kind as the purpose: {@code deposit}, {@code withdrawal} or {@code lock}. No entry has a period or a quantity.
 */
public enum BridgeEntryType {
    /** The exchange has held the payer's cash. The bridge's own account pays a deposit, and the customer a withdrawal or a lock. */
    HOLD,

    /** The held cash goes to a deposit's customer, to the bridge's own account for a withdrawal, or to a lock's recipient. */
    PAYMENT,

    /** The held cash goes back to the payer, because a withdrawal or a lock has expired. */
    RETURN;

    /** Returns the type as entries have it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
