package org.calx.core.margin;

import org.calx.core.reference.Product;
import org.calx.model.Currency;

/** An account in a product: all that {@link MarginTable} has of it but the vectors, so that an order finds it at one look. */
final class MarginRow {
    // Whose it is: of MarginRows.
    int number;
    int accountId;
    int productId;
    Product product;
    Currency currency;
    int firstPosition;

    /** The same account's row before this one, or null. */
    MarginRow nextOfAccount;

    // Sums over its months, lots: of Reaches.
    long longs;
    long shorts;
    long reach;
    long largest;
    boolean isUpperBound;

    // What its vectors come to, micros, unless they have changed since.
    long worstLoss;
    long requirement;
    long credit;
    boolean stale;

    /** Whether {@link SpreadBoxes} keeps it; {@link PriceRisks} keeps no others. */
    boolean isBoxed;
}
