package org.calx.view.records;

import org.calx.model.Decimals;
import org.calx.view.Transaction;
import org.calx.view.Transaction.Kind;

/** What an account has bought, sold and gained in one product over some days. Units are those of futures. */
public final class Result {
    private long boughtUnits;
    private long boughtMicros;
    private long soldUnits;
    private long soldMicros;
    private long variationMicros;
    private long premiumMicros;
    private long feeMicros;

    void add(Transaction transaction) {
        boolean isPremium = transaction.instrument.spec.kind().isPremiumStyle();
        boolean isTrade =
                transaction.kind == Kind.TRADE || transaction.kind == Kind.TAKEOVER || transaction.kind == Kind.MOVE;
        if (isTrade || transaction.kind == Kind.CORRECTION && isPremium) {
            premiumMicros = Math.addExact(premiumMicros, transaction.cashMicros());
            if (!isPremium) {
                trade(transaction);
            }
        } else {
            variationMicros = Math.addExact(variationMicros, transaction.cashMicros());
        }
        feeMicros = Math.addExact(feeMicros, transaction.feeMicros());
    }

    private void trade(Transaction transaction) {
        long units = Math.multiplyExact(Math.absExact(transaction.lots()), transaction.instrument.spec.unitsPerLot());
        long micros = Math.multiplyExact(units, transaction.priceMicros());
        if (transaction.lots() > 0) {
            boughtUnits = Math.addExact(boughtUnits, units);
            boughtMicros = Math.addExact(boughtMicros, micros);
        } else {
            soldUnits = Math.addExact(soldUnits, units);
            soldMicros = Math.addExact(soldMicros, micros);
        }
    }

    /** Units bought. */
    public long boughtUnits() {
        return boughtUnits;
    }

    /** Average price per unit of what was bought, 0 for nothing. */
    public long boughtPriceMicros() {
        return boughtUnits == 0 ? 0 : Decimals.divideHalfUp(boughtMicros, boughtUnits);
    }

    /** Units sold. */
    public long soldUnits() {
        return soldUnits;
    }

    /** Average price per unit of what was sold, 0 for nothing. */
    public long soldPriceMicros() {
        return soldUnits == 0 ? 0 : Decimals.divideHalfUp(soldMicros, soldUnits);
    }

    /** Daily and final settlements, and funding. */
    public long variationMicros() {
        return variationMicros;
    }

    /** Premiums received less those paid. */
    public long premiumMicros() {
        return premiumMicros;
    }

    /** Fees paid less rebates. */
    public long feeMicros() {
        return feeMicros;
    }

    /** All of it in money. */
    public long totalMicros() {
        return Math.subtractExact(Math.addExact(variationMicros, premiumMicros), feeMicros);
    }

    /** What the money would buy at a price per unit, or what would have to be sold for it; 0 without a price. */
    public long totalUnits(long priceMicros) {
        return priceMicros <= 0 ? 0 : Decimals.divideHalfUp(totalMicros(), priceMicros);
    }
}
