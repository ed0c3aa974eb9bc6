package org.calx.core.margin;

import org.calx.core.reference.Product;
import org.calx.margin.ScanningRisk;
import org.calx.model.Currency;

/** An account in a product: all that {@link MarginTable} has of it, so that an order finds it at one look. */
final class MarginRow {
    static final long UNKNOWN = -1;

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

    /** What its positions and orders together lose in each row of scanning risk. By a percentage only the row at once is kept. */
    final long[] losses = new long[ScanningRisk.ROWS];

    /** The worst of them, or {@link #UNKNOWN}. */
    long worstLoss;

    // Sums over its months by a percentage, micros: of PercentMargins.
    boolean isPercent;
    boolean isPercentSummed;
    long percentLongs;
    long percentShorts;
    long percentBeside;

    // What it comes to, micros, unless it is stale.
    long requirement;
    long credit;
    boolean stale;

    /** Whether {@link SpreadBoxes} keeps it; {@link PriceRisks} keeps no others. */
    boolean isBoxed;
}
