package org.calx.core.margin;

import org.calx.core.margin.OrderLegs.State;
import org.calx.core.reference.Instrument;
import org.calx.margin.internal.Backing;
import org.calx.margin.internal.StressLoss;
import org.calx.model.Currency;
import org.calx.model.Side;

/** Turns an account's scanned margin into its requirement, by its largest loss, its contracts, its guarantees and a stress call. */
record NetMargins(StressBooks books, MarginTable table) {
    /** The requirement, from the sum of the products' scanned margins. */
    long micros(int accountId, Currency currency, long scannedMicros) {
        if (!books.nets) {
            return scannedMicros;
        }
        books.order.clear();
        return sumMicros(accountId, currency, scannedMicros, 0, 0);
    }

    /** Whether an order in the instrument can change the requirement by other than its scanned margin. */
    boolean concerns(int accountId, Instrument instrument) {
        return books.nets
                && (books.backings.of(accountId).followsStress()
                        || instrument.product().stress().isOn()
                                && table.policies().isIn(instrument.productId()));
    }

    /**
     * The requirement with one more order.
     *
     * @param scannedMicros the scanned margin of all products with the order
     * @param productMicros that of the order's product
     */
    long withMicros(
            int accountId,
            Instrument instrument,
            Side side,
            long priceTicks,
            long lots,
            long scannedMicros,
            long productMicros) {
        books.order.set(instrument, side, priceTicks, lots, false);
        if (!instrument.product().stress().isOn()) {
            return sumMicros(accountId, instrument.currency(), scannedMicros, 0, 0);
        }
        long immediateLossMicros = books.read(accountId, instrument.productId(), State.WORKING);
        long netMicros = books.net.marginMicros(productMicros, immediateLossMicros);
        Backing backing = books.backings.of(accountId);
        return sumMicros(
                accountId,
                instrument.currency(),
                scannedMicros - productMicros + netMicros,
                backing.isCalled(instrument.currency()) ? books.net.callMicros() : 0,
                backing.receivedMicros(instrument.currency()) > 0
                        ? books.net.guaranteeableMicros(netMicros, immediateLossMicros)
                        : 0);
    }

    /** Nets all products but the order's. */
    private long sumMicros(
            int accountId, Currency currency, long scannedMicros, long orderCallMicros, long orderGuaranteeableMicros) {
        Backing backing = books.backings.of(accountId);
        long micros = scannedMicros;
        long callMicros = orderCallMicros;
        long guaranteeableMicros = orderGuaranteeableMicros;
        for (MarginRow row = table.rows().newest(accountId); row != null; row = row.nextOfAccount) {
            if (row.product.stress().isOn()
                    && row.currency == currency
                    && row.productId != books.order.first.productId
                    && (backing.followsStress() || hasOptions(row))) {
                long productMicros = table.requirementMicros(row.number);
                long immediateLossMicros = books.read(accountId, row.productId, State.ABSENT);
                long netMicros = books.net.marginMicros(productMicros, immediateLossMicros);
                micros += netMicros - productMicros;
                if (backing.receivedMicros(currency) > 0) {
                    guaranteeableMicros += books.net.guaranteeableMicros(netMicros, immediateLossMicros);
                }
                callMicros = StressLoss.plus(callMicros, backing.isCalled(currency) ? books.net.callMicros() : 0);
            }
        }
        return backing == Backing.NONE
                ? micros
                : backing.marginMicros(currency, micros, callMicros, guaranteeableMicros);
    }

    private boolean hasOptions(MarginRow row) {
        return table.policies().isIn(row.productId)
                && table.policies().options().couldHoldAny(row.number);
    }

    /** What the account's books with options will still bring at any prices, with the order that is set. */
    long certainGainMicros(int accountId, Currency currency) {
        long sum = 0;
        for (MarginRow row = table.rows().newest(accountId); books.nets && row != null; row = row.nextOfAccount) {
            if (row.currency == currency && row.product.stress().isOn() && hasOptions(row)) {
                books.read(accountId, row.productId, State.WORKING);
                sum = StressLoss.plus(sum, books.net.certainGainMicros());
            }
        }
        return sum;
    }
}
