package org.calx.core.margin;

/** The resting orders, which are revalued when a price or a rule changes. */
public interface WorkingOrders {

    /**
     * Calls the visitor once for each resting order of the instrument, in any order, an order in a spread as one in each of its legs; changes
     * nothing.
     */
    void forEach(int instrumentId, OrderVisitor visitor);

    /** How many orders rest in the instrument. */
    int ordersIn(int instrumentId);

    /** The same for each resting order of the account. */
    void forEachOf(int accountId, OwnOrderVisitor visitor);

    /** Calls the visitor once for each pair of resting orders of the instrument of which one cancels the other. */
    default void forEachPair(int instrumentId, PairVisitor visitor) {}

    /** Calls the visitor once for each pair of the account's orders. */
    default void forEachPairOf(int accountId, OwnPairVisitor visitor) {}

    /** Calls the visitor once for each resting order of the instrument that is in a quote group; orders in spreads are left out. */
    default void forEachQuote(int instrumentId, QuoteVisitor visitor) {}

    /** Calls the visitor once for each of the account's orders in quote groups, those in spreads left out. */
    default void forEachQuoteOf(int accountId, OwnQuoteVisitor visitor) {}

    /** Calls the visitor once for each resting order in a spread. */
    default void forEachInSpread(int spreadId, OrderVisitor visitor) {}

    /** Calls the visitor once for each of the account's orders in spreads. */
    default void forEachInSpreadsOf(int accountId, OwnOrderVisitor visitor) {}
}
