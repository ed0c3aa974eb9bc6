package org.calx.core.engine;

import java.util.ArrayDeque;
import org.calx.core.contract.NumericBounds;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ErrorTrade;
import org.calx.model.RejectReason;

/**
 * Trades that two operators correct. Each can be corrected once, within a day: the numbers of those that were are remembered for that
 * long.
 */
final class ErrorTrades {
    private final Venue venue;
    private final ArrayDeque<Corrected> corrected = new ArrayDeque<>();

    private record Corrected(long tradeId, long tradedNs) {}

    ErrorTrades(Venue venue) {
        this.venue = venue;
    }

    /** Takes a trade back. */
    RejectReason bust(ErrorTrade trade, long nowNs) {
        RejectReason reason = check(trade, trade.priceTicks(), nowNs);
        if (reason == RejectReason.NONE) {
            remember(trade);
            if (venue.clearing.corrections().isRemembered(trade)) {
                venue.trading.volatilityCalls().references().bust(trade);
            }
            venue.clearing.corrections().bust(trade, today(trade));
            venue.trading.cutToPositions(trade.instrumentId());
        }
        return reason;
    }

    /** Gives it another price. */
    RejectReason adjust(ErrorTrade trade, long newPriceTicks, long nowNs) {
        RejectReason reason = check(trade, newPriceTicks, nowNs);
        if (reason == RejectReason.NONE) {
            remember(trade);
            if (venue.clearing.corrections().isRemembered(trade)) {
                venue.trading.volatilityCalls().references().adjust(trade, newPriceTicks);
            }
            venue.clearing.corrections().adjust(trade, newPriceTicks, today(trade));
        }
        return reason;
    }

    private int today(ErrorTrade trade) {
        return venue.markets.businessDay(venue.marketOf(trade.instrumentId()));
    }

    private void remember(ErrorTrade trade) {
        corrected.add(new Corrected(trade.tradeId(), trade.tradedNs()));
    }

    private RejectReason check(ErrorTrade trade, long newPriceTicks, long nowNs) {
        Instruments instruments = venue.instruments;
        if (!isPossible(trade, newPriceTicks, nowNs)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!instruments.exists(trade.instrumentId())) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!venue.accounts.exists(trade.buyerAccountId()) || !venue.accounts.exists(trade.sellerAccountId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Instrument row = instruments.row(trade.instrumentId());
        if (row.isSpread() || !isWithinCap(row, trade.priceTicks()) || !isWithinCap(row, newPriceTicks)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (instruments.isExpired(trade.instrumentId())) {
            return RejectReason.INSTRUMENT_EXPIRED;
        }
        if (trade.tradeId() < 1
                || trade.tradeId() > venue.trading.lastTradeId()
                || venue.delisting.isOfEarlierListing(trade.tradeId(), trade.instrumentId())) {
            return RejectReason.UNKNOWN_TRADE;
        }
        if (nowNs - trade.tradedNs() > ErrorTrade.CORRECTABLE_NS) {
            return RejectReason.CORRECTION_TOO_LATE;
        }
        corrected.removeIf(other -> nowNs - other.tradedNs() > ErrorTrade.CORRECTABLE_NS);
        boolean isCorrected = corrected.stream().anyMatch(other -> other.tradeId() == trade.tradeId());
        return isCorrected ? RejectReason.TRADE_CORRECTED : RejectReason.NONE;
    }

    private static boolean isPossible(ErrorTrade trade, long newPriceTicks, long nowNs) {
        return NumericBounds.isWithin(trade.quantityLots(), 1, NumericBounds.MAX_LOTS)
                && NumericBounds.isLotValue(trade.priceTicks(), 1)
                && NumericBounds.isLotValue(newPriceTicks, 1)
                && isFee(trade.buyerFeeMicros(), trade.quantityLots())
                && isFee(trade.sellerFeeMicros(), trade.quantityLots())
                && trade.tradedNs() <= nowNs;
    }

    private static boolean isWithinCap(Instrument row, long priceTicks) {
        return row.capMicros() == 0 || NumericBounds.isWithin(priceTicks, 0, row.highestTicks());
    }

    private static boolean isFee(long micros, long lots) {
        long most = lots * NumericBounds.MAX_FEE_MICROS;
        return NumericBounds.isWithin(micros, -most, most);
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("errorTrades");
        writer.writeInt(corrected.size());
        for (Corrected trade : corrected) {
            writer.writeLong(trade.tradeId());
            writer.writeLong(trade.tradedNs());
        }
    }

    void readFrom(SnapshotReader reader) {
        reader.section("errorTrades");
        int count = reader.readInt();
        for (int i = 0; i < count; i++) {
            corrected.add(new Corrected(reader.readLong(), reader.readLong()));
        }
    }

    /** Remembers trades from now on, so that corrections can restate them. */
    void beginHistory() {
        venue.clearing.corrections().history().begin(venue.trading::lastTradeId);
    }

    void writeHistoryTo(SnapshotWriter writer) {
        venue.clearing.corrections().history().writeTo(writer);
        venue.trading.volatilityCalls().references().writeTo(writer);
    }

    void readHistoryFrom(SnapshotReader reader) {
        beginHistory();
        venue.clearing.corrections().history().readFrom(reader);
        venue.trading.volatilityCalls().references().readFrom(reader);
    }
}
