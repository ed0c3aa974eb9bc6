package org.calx.core.risk;

import org.calx.core.clearing.Clearing;
import org.calx.core.margin.Margins;
import org.calx.core.reference.Instrument;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** The pre-trade check of stress margin. */
record StressCheck(Clearing clearing) {
    /** Why the order is rejected, or {@link RejectReason#NONE}. An off-market price would move unpaid gains to a friend. */
    RejectReason check(int accountId, Instrument instrument, Side side, long priceTicks, long lots, boolean allReduce) {
        if (instrument.product().stress().isOn()
                && clearing.variation().unpaidGainsMicros(accountId, instrument.currency()) > 0
                && clearing.margins().isOffMarket(accountId, instrument, side, priceTicks, lots, allReduce)) {
            return RejectReason.DEFAULT_OPEN;
        }
        return uncoveredMicros(accountId, instrument, side, priceTicks, lots, allReduce) > 0
                ? RejectReason.INSUFFICIENT_MARGIN
                : RejectReason.NONE;
    }

    /** The account's stress margin with the order if its cover is less than that, else 0. */
    long uncoveredMicros(
            int accountId, Instrument instrument, Side side, long priceTicks, long lots, boolean allReduce) {
        if (!instrument.product().stress().isOn() && !instrument.isSpread()) {
            return 0;
        }
        long coverMicros = clearing.coverMicros(accountId, instrument.currency(), instrument.id());
        // Unpaid gains cover nothing, or they could reach a friend as an option's premium.
        long unpaidMicros = clearing.variation().unpaidGainsMicros(accountId, instrument.currency());
        long lostMicros = lostGainMicros(accountId, instrument, side, priceTicks, lots);
        long micros = lostMicros
                + clearing.margins()
                        .orderStressMicros(
                                accountId,
                                instrument,
                                side,
                                priceTicks,
                                lots,
                                allReduce,
                                coverMicros - unpaidMicros - lostMicros);
        return micros > 0 && micros + unpaidMicros > coverMicros ? micros + unpaidMicros : 0;
    }

    /**
     * Whether an order passes without cover for the margin that it adds. A hedge can add a premium or a calendar charge, which must not keep its
     * holder from lowering its risk.
     */
    boolean excuses(int accountId, Instrument instrument, Side side, long priceTicks, long lots, long uncoveredMicros) {
        long equityMicros = clearing.coverMicros(accountId, instrument.currency(), instrument.id())
                - clearing.collateral().countedMicros(accountId, instrument);
        return clearing.margins().releasedMicros(accountId, instrument, side, priceTicks, lots, equityMicros)
                >= uncoveredMicros;
    }

    /** The part of an overdraft that options are certain to repay, and no longer would be with the order. */
    private long lostGainMicros(int accountId, Instrument instrument, Side side, long priceTicks, long lots) {
        Margins margins = clearing.margins();
        Currency currency = instrument.currency();
        long overdraftMicros = -clearing.equityMicros(accountId, currency)
                - margins.backings().of(accountId).gainMicros(currency);
        return overdraftMicros <= 0
                ? 0
                : Math.min(overdraftMicros, margins.certainGainMicros(accountId, currency))
                        - Math.min(
                                overdraftMicros,
                                margins.certainGainMicros(accountId, instrument, side, priceTicks, lots));
    }
}
