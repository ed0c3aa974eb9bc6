package org.calx.view.records;

import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.calx.model.Decimals;
import org.calx.view.Transaction;
import org.calx.view.Transaction.Kind;

/** What an account has bought, sold and gained in one product over some days. Units are those of futures. */
public final class Result {
    static final int SUMS = 7;

    private long boughtUnits;
    private long boughtMicros;
    private long soldUnits;
    private long soldMicros;
    private long variationMicros;
    private long premiumMicros;
    private long feeMicros;

    /** By trade id, since a trade of any age can be corrected. A trade's row has its terms, and a correction's only the id. */
    private final SpilledRows trades;

    /** What a correction needs of a trade. @param lots above zero if bought */
    private record Terms(long lots, long unitsPerLot, long priceMicros) {
        static Terms of(Transaction trade) {
            return new Terms(trade.lots(), trade.instrument.spec.unitsPerLot(), trade.priceMicros());
        }
    }

    /** A result of nothing. */
    public Result() {
        this(new Spill());
    }

    Result(Spill spill) {
        trades = new SpilledRows(spill);
    }

    /** Its sums, for {@link #of}. */
    long[] sums() {
        return new long[] {boughtUnits, boughtMicros, soldUnits, soldMicros, variationMicros, premiumMicros, feeMicros};
    }

    static Result of(long[] sums, Spill spill) {
        PrimitiveIterator.OfLong each = LongStream.of(sums).iterator();
        Result result = new Result(spill);
        result.boughtUnits = each.nextLong();
        result.boughtMicros = each.nextLong();
        result.soldUnits = each.nextLong();
        result.soldMicros = each.nextLong();
        result.variationMicros = each.nextLong();
        result.premiumMicros = each.nextLong();
        result.feeMicros = each.nextLong();
        return result;
    }

    /** Takes a transaction that is in the sums already, so that a later correction finds its trade. */
    void remember(Transaction transaction) {
        if (transaction.kind == Kind.TRADE
                && !transaction.instrument.spec.kind().isPremiumStyle()) {
            Terms terms = Terms.of(transaction);
            trades.add(transaction.tradeId(), terms.lots, terms.unitsPerLot, terms.priceMicros);
        } else if (transaction.kind == Kind.CORRECTION) {
            trades.add(transaction.tradeId());
        }
    }

    void add(Transaction transaction) {
        boolean isPremium = transaction.instrument.spec.kind().isPremiumStyle();
        boolean isTrade =
                transaction.kind == Kind.TRADE || transaction.kind == Kind.TAKEOVER || transaction.kind == Kind.MOVE;
        if (isTrade || transaction.kind == Kind.CORRECTION && isPremium) {
            premiumMicros = Math.addExact(premiumMicros, transaction.cashMicros());
            if (!isPremium) {
                count(Terms.of(transaction), transaction.priceMicros(), 1);
            }
        } else {
            variationMicros = Math.addExact(variationMicros, transaction.cashMicros());
        }
        feeMicros = Math.addExact(feeMicros, transaction.feeMicros());
        if (transaction.kind == Kind.CORRECTION) {
            correct(transaction);
        }
        remember(transaction);
    }

    /** A trade of these days counts no longer, or at its new price. */
    private void correct(Transaction correction) {
        List<Terms> uncorrected = new ArrayList<>();
        trades.forEachBetween(correction.tradeId(), correction.tradeId(), row -> {
            if (row.length == 1) {
                uncorrected.clear();
            } else {
                uncorrected.add(new Terms(row[1], row[2], row[3]));
            }
        });
        for (Terms trade : uncorrected) {
            count(trade, trade.priceMicros(), -1);
            if (correction.lots() == 0) {
                count(trade, correction.priceMicros(), 1);
            }
        }
    }

    /** @param sign 1 to count its lots, −1 to take them out again */
    private void count(Terms trade, long priceMicros, int sign) {
        long units = sign * Math.multiplyExact(Math.absExact(trade.lots), trade.unitsPerLot);
        long micros = Math.multiplyExact(units, priceMicros);
        if (trade.lots > 0) {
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
