package org.calx.core.contract;

import org.calx.core.event.ExchangeEvents;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionType;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;

/** What sets a kind of contract apart from the others. Where a kind says nothing of its own, it is as a future. */
public interface ContractKind {

    /** The kind of an instrument. */
    static ContractKind of(InstrumentSpec instrument) {
        return switch (instrument.kind()) {
            case SPREAD -> FutureSpread.KIND;
            case YEAR_FUTURE -> YearFuture.KIND;
            case QUARTER_FUTURE -> QuarterFuture.KIND;
            case MONTH_FUTURE -> MonthFuture.KIND;
            case MONTH_OPTION -> MonthOption.KIND;
            case PERPETUAL -> Perpetual.KIND;
            case PAYOFF -> ProgrammablePayoff.KIND;
        };
    }

    // Listing

    /**
     * Why an instrument cannot be listed although an instrument of some kind could be, or {@link RejectReason#NONE}: its numbers are
     * within bounds, its id and name are free, its product exists.
     */
    default RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        return RejectReason.NONE;
    }

    /** Whether its period is no longer than fixings are kept, which may be needed until its last day. */
    default boolean isBoundByFixings() {
        return true;
    }

    // Prices

    /** Whether orders may have prices below zero: power may cost less than nothing; an hour of computing may not. */
    default boolean mayTradeBelowZero(ProductClass productClass) {
        return productClass == ProductClass.POWER;
    }

    /** Whether it may be valued at this price. */
    default boolean isMark(long priceMicros) {
        return true;
    }

    /** The instrument by whose price its lots count as exposure: itself, or what it is a right on. */
    default int exposedTo(InstrumentSpec instrument) {
        return instrument.instrumentId();
    }

    // Money

    /**
     * What a holder is paid at a daily settlement, or pays if negative.
     *
     * @param worthMicros value of the position at the settlement price
     * @param openValueMicros what it has cost since the last settlement
     */
    default long variationMicros(long worthMicros, long openValueMicros) {
        return worthMicros - openValueMicros;
    }

    /** What a holder is paid at the final settlement. */
    default long finalPaymentMicros(long worthMicros, long openValueMicros) {
        return worthMicros - openValueMicros;
    }

    /** Whether its holders pay each other funding after each daily settlement. */
    default boolean isFunded() {
        return false;
    }

    // Margin

    /** The right that it gives, null for none: the delta of a right is from none of its lots to all of them. */
    default OptionType right(InstrumentSpec instrument) {
        return null;
    }

    /** Whether less of its price can move with each day of its period that is fixed. */
    default boolean isFixedByDays() {
        return false;
    }

    // The end

    /** Whether its final settlement price is the average of its period's fixings. */
    default boolean settlesOnFixings() {
        return false;
    }

    /** Why it cannot be settled finally once its last trading day has come, or {@link RejectReason#NONE}. */
    RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings);

    /** The final settlement price of an instrument that {@link #checkExpiry} lets expire, micros per unit. */
    long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings);

    /** The same price at the expiry itself. A kind may emit how it was found. */
    default long fixFinalPriceMicros(
            InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings, ExchangeEvents events) {
        return finalPriceMicros(instrument, listed, fixings);
    }

    /** How many fixings that price is the average of. */
    int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings);

    /**
     * The instruments that take its place after the final settlement: whoever held a lot of it holds a lot of each, bought at the final
     * settlement price. None if it ends in cash.
     */
    default int[] turnsInto(InstrumentSpec instrument) {
        return new int[0];
    }
}
