package org.calx.core.clearing;

import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.ContractRates;
import org.calx.core.margin.Holdings;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.JournalKind;

/**
 * Takes trades back, or changes their price, by balanced entries: each side gets back to the micro what it has paid for the trade since
 * then, and pays back what it has got. Nobody's margin is looked at: an account may be under water afterwards.
 */
public final class Corrections {
    private final Instruments instruments;
    private final Positions positions;
    private final Holdings holdings;
    private final ContractRates rates;
    private final Ledger ledger;
    private final ExchangeEvents events;

    Corrections(
            Instruments instruments,
            Positions positions,
            Holdings holdings,
            ContractRates rates,
            Ledger ledger,
            ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.holdings = holdings;
        this.rates = rates;
        this.ledger = ledger;
        this.events = events;
    }

    /** Takes a trade back. The buyer's side is told first. */
    public void bust(ErrorTrade trade) {
        events.tradeBusted(
                trade.tradeId(),
                trade.instrumentId(),
                trade.priceTicks(),
                trade.quantityLots(),
                trade.buyerAccountId(),
                trade.sellerAccountId());
        takeBack(trade, trade.buyerAccountId(), trade.quantityLots(), trade.buyerFeeMicros());
        takeBack(trade, trade.sellerAccountId(), -trade.quantityLots(), trade.sellerFeeMicros());
    }

    /** @param lots what the account has got by the trade, signed */
    private void takeBack(ErrorTrade trade, int accountId, long lots, long feeMicros) {
        int instrumentId = trade.instrumentId();
        Currency currency = rates.currency(instrumentId);
        long tradedMicros = trade.priceTicks() * instruments.tickMicros(instrumentId);
        long value = rates.valueMicros(instrumentId, lots, tradedMicros);
        // What these lots have cost by now: since a settlement its price, and the difference was paid.
        boolean isSettled = instruments.prices().settledDay(instrumentId) >= trade.businessDay();
        long cost = isSettled
                ? rates.valueMicros(instrumentId, lots, instruments.prices().settlementMicros(instrumentId))
                : value;
        int row = holdings.obtainRow(accountId, instrumentId);
        holdings.addPosition(row, -lots, -cost);
        events.positionChanged(accountId, instrumentId, positions.lots(row), positions.openValueMicros(row));
        pay(accountId, instrumentId, instruments.isPremiumStyle(instrumentId) ? value : value - cost);
        ledger.postSigned(JournalKind.TRADING_FEE, HouseAccount.FEES, accountId, currency, feeMicros);
    }

    /** Has the difference to another price paid from one side to the other; positions stay. */
    public void adjust(ErrorTrade trade, long newPriceTicks) {
        int instrumentId = trade.instrumentId();
        events.tradeAdjusted(
                trade.tradeId(),
                instrumentId,
                trade.priceTicks(),
                newPriceTicks,
                trade.quantityLots(),
                trade.buyerAccountId(),
                trade.sellerAccountId());
        long moreMicros = (newPriceTicks - trade.priceTicks()) * instruments.tickMicros(instrumentId);
        long more = rates.valueMicros(instrumentId, trade.quantityLots(), moreMicros);
        pay(trade.buyerAccountId(), instrumentId, -more);
        pay(trade.sellerAccountId(), instrumentId, more);
    }

    private void pay(int accountId, int instrumentId, long micros) {
        JournalKind kind = instruments.isPremiumStyle(instrumentId) ? JournalKind.PREMIUM : JournalKind.VARIATION;
        ledger.postSigned(kind, HouseAccount.CLEARING, accountId, rates.currency(instrumentId), micros);
        positions.addPaid(holdings.obtainRow(accountId, instrumentId), micros);
    }
}
