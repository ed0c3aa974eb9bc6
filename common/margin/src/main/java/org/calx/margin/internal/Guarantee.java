package org.calx.margin.internal;

import org.calx.model.Currency;

/**
 * A promise to pay an account's debt in a default, up to an amount.
 *
 * @param guarantorId an account, or {@link #HOUSE} for a line
 * @param isFunded whether the amount is set aside at the venue, which a bank's is not
 */
public record Guarantee(int accountId, int guarantorId, Currency currency, long amountMicros, boolean isFunded) {
    /** The guarantor of a line from the house's capital. */
    public static final int HOUSE = 0;

    /** The smallest limit that can be set, which keeps accounts from filling the table for nothing. */
    public static final long MIN_MICROS = 100_000_000;

    /** {@code line}, {@code member} or {@code bank}. */
    public String kind() {
        return guarantorId == HOUSE ? "line" : isFunded ? "member" : "bank";
    }

    /** The same guarantee with another limit. */
    public Guarantee withAmount(long micros) {
        return new Guarantee(accountId, guarantorId, currency, micros, isFunded);
    }
}
