package org.calx.view.internal;

import java.util.List;
import org.calx.model.Currency;

/** What services hold of an account's cash in one currency on a business date. The lines sum from the opening to the closing balance. */
public record HeldCash(Currency currency, long openingMicros, List<Line> lines, long closingMicros) {
    /** What a service did. */
    public enum Kind {
        HOLD,
        RELEASE,
        PAYMENT
    }

    /**
     * One journal entry.
     *
     * @param reference the service's number of what it is for, such as a lease
     * @param amountMicros negative for what is no longer held
     */
    public record Line(Kind kind, long timestampNs, long journalId, long reference, long amountMicros) {}
}
