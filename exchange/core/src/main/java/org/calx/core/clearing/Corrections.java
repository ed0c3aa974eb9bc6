package org.calx.core.clearing;

import org.calx.core.clearing.internal.SideLots;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.ContractRates;
import org.calx.core.margin.Holdings;
import org.calx.core.margin.Margins;
import org.calx.core.margin.PositionHistory;
import org.calx.core.position.Positions;
import org.calx.core.reference.InstrumentPrices;
import org.calx.core.reference.Instruments;
import org.calx.model.Currency;
import org.calx.model.ErrorTrade;
import org.calx.model.JournalKind;

/**
 * Takes trades back, or changes their price, by balanced entries: each side gets back to the micro what it has paid for the trade since
 * then, and pays back what it has got. Nobody's margin is looked at: an account may be under water afterwards.
 *
 * <p>A trade that the {@link PositionHistory} has is <em>restated</em>: entry values, realised P&L, funding and the settlement window
 * become what they would be without it, or with its new price. Any other is <em>offset</em>, by an opposite trade or a payment.
 */
public final class Corrections {
    private final Instruments instruments;
    private final InstrumentPrices prices;
    private final Positions positions;
    private final SideLots sides;
    private final Holdings holdings;
    private final PositionHistory history;
    private final ContractRates rates;
    private final PaymentTerms terms;
    private final Ledger ledger;
    private final ExchangeEvents events;

    /** One side of a trade: signed lots, and its change in the history. */
    private record Party(int accountId, long lots, long feeMicros, int change) {}

    Corrections(
            Instruments instruments,
            Positions positions,
            SideLots sides,
            Margins margins,
            PaymentTerms terms,
            Ledger ledger,
            ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.sides = sides;
        this.terms = terms;
        this.ledger = ledger;
        this.events = events;
        prices = instruments.prices();
        holdings = margins.holdings();
        history = holdings.history();
        rates = margins.rates();
    }

    /** What trades are restated from. */
    public PositionHistory history() {
        return history;
    }

    /** Counts the trade that was just cleared in its instrument's settlement window, from which a correction takes it out again. */
    public void countInWindow(int instrumentId, long priceTicks, long lots) {
        prices.addClosingTrade(instrumentId, priceTicks, lots);
        history.recordClosing();
    }

    /** Whether the history has both sides of a trade on these terms, so that it can be restated. */
    public boolean isRemembered(ErrorTrade trade) {
        return buyer(trade).change != PositionHistory.NONE && seller(trade).change != PositionHistory.NONE;
    }

    private Party buyer(ErrorTrade trade) {
        return party(trade, trade.buyerAccountId(), trade.quantityLots(), trade.buyerFeeMicros());
    }

    private Party seller(ErrorTrade trade) {
        return party(trade, trade.sellerAccountId(), -trade.quantityLots(), trade.sellerFeeMicros());
    }

    private Party party(ErrorTrade trade, int accountId, long lots, long feeMicros) {
        long value = valueMicros(trade, lots, trade.priceTicks());
        int change = history.find(trade.tradeId(), accountId, trade.instrumentId(), lots, value);
        return new Party(accountId, lots, feeMicros, change);
    }

    private long valueMicros(ErrorTrade trade, long lots, long priceTicks) {
        return rates.valueMicros(trade.instrumentId(), lots, priceTicks * instruments.tickMicros(trade.instrumentId()));
    }

    /** Takes a trade back on its own business date. */
    public void bust(ErrorTrade trade) {
        bust(trade, trade.businessDay());
    }

    /** Takes a trade back. The buyer's side is told first. @param today the market's business date */
    public void bust(ErrorTrade trade, int today) {
        events.tradeBusted(
                trade.tradeId(),
                trade.instrumentId(),
                trade.priceTicks(),
                trade.quantityLots(),
                trade.buyerAccountId(),
                trade.sellerAccountId());
        if (!isRemembered(trade)) {
            offset(trade, buyer(trade), today);
            offset(trade, seller(trade), today);
            return;
        }
        Party buyer = buyer(trade);
        Party seller = seller(trade);
        if (history.isInOpenWindow(buyer.change)) {
            prices.addClosingTrade(trade.instrumentId(), trade.priceTicks(), -trade.quantityLots());
        }
        remove(trade, buyer, today);
        remove(trade, seller, today);
        emitResults(trade);
    }

    private void offset(ErrorTrade trade, Party party, int today) {
        long cost = costMicros(trade, party, prices.settledDay(trade.instrumentId()) >= trade.businessDay());
        history.recordMove(holdings.obtainRow(party.accountId, trade.instrumentId()), -party.lots, -cost);
        takeBack(trade, party, cost, today);
    }

    private void remove(ErrorTrade trade, Party party, int today) {
        int id = trade.instrumentId();
        long cost = costMicros(trade, party, history.isSettledSince(party.change));
        long paid = takeBack(trade, party, cost, today);
        positions.setEntryValue(positions.find(party.accountId, id), history.restate(party.change, 0, 0));
        long funding = rates.valueMicros(id, party.lots, history.fundingSinceMicros(party.change));
        ledger.postSigned(JournalKind.FUNDING, HouseAccount.CLEARING, party.accountId, rates.currency(id), funding);
        defer(id, party.accountId, paid + funding, today);
    }

    /** What a side's lots have cost by now: since a settlement its price, and the difference was paid. */
    private long costMicros(ErrorTrade trade, Party party, boolean isSettled) {
        return isSettled
                ? rates.valueMicros(trade.instrumentId(), party.lots, prices.settlementMicros(trade.instrumentId()))
                : valueMicros(trade, party.lots, trade.priceTicks());
    }

    /** Returns lots, variation or premium, and fee. @return the variation or premium paid to the account */
    private long takeBack(ErrorTrade trade, Party party, long costMicros, int today) {
        int id = trade.instrumentId();
        long value = valueMicros(trade, party.lots, trade.priceTicks());
        long paid = instruments.isPremiumStyle(id) ? value : value - costMicros;
        change(party.accountId, id, -party.lots, -costMicros);
        sides.bust(trade, party.accountId, party.lots, today);
        pay(party.accountId, id, paid);
        ledger.postSigned(
                JournalKind.TRADING_FEE, HouseAccount.FEES, party.accountId, rates.currency(id), party.feeMicros);
        return paid;
    }

    /** Gives a trade another price on its own business date. */
    public void adjust(ErrorTrade trade, long newPriceTicks) {
        adjust(trade, newPriceTicks, trade.businessDay());
    }

    /** Gives a trade another price; positions keep their lots. The buyer's side is told first. @param today the market's business date */
    public void adjust(ErrorTrade trade, long newPriceTicks, int today) {
        int id = trade.instrumentId();
        events.tradeAdjusted(
                trade.tradeId(),
                id,
                trade.priceTicks(),
                newPriceTicks,
                trade.quantityLots(),
                trade.buyerAccountId(),
                trade.sellerAccountId());
        if (!isRemembered(trade)) {
            long more = valueMicros(trade, trade.quantityLots(), newPriceTicks - trade.priceTicks());
            pay(trade.buyerAccountId(), id, -more);
            pay(trade.sellerAccountId(), id, more);
            return;
        }
        Party buyer = buyer(trade);
        Party seller = seller(trade);
        if (history.isInOpenWindow(buyer.change)) {
            prices.addClosingTrade(id, trade.priceTicks(), -trade.quantityLots());
            prices.addClosingTrade(id, newPriceTicks, trade.quantityLots());
        }
        reprice(trade, buyer, newPriceTicks, today);
        reprice(trade, seller, newPriceTicks, today);
        emitResults(trade);
    }

    /** Cash moves only where the old price has moved cash: by a premium or a settlement. */
    private void reprice(ErrorTrade trade, Party party, long newPriceTicks, int today) {
        int id = trade.instrumentId();
        long more = valueMicros(trade, party.lots, newPriceTicks - trade.priceTicks());
        boolean isSettled = history.isSettledSince(party.change);
        long paid = isSettled || instruments.isPremiumStyle(id) ? -more : 0;
        change(party.accountId, id, 0, isSettled ? 0 : more);
        sides.adjust(trade, party.accountId, party.lots, newPriceTicks);
        pay(party.accountId, id, paid);
        long entry = history.restate(party.change, party.lots, valueMicros(trade, party.lots, newPriceTicks));
        positions.setEntryValue(positions.find(party.accountId, id), entry);
        defer(id, party.accountId, paid, today);
    }

    private void change(int accountId, int instrumentId, long lots, long valueMicros) {
        int row = holdings.obtainRow(accountId, instrumentId);
        holdings.addPosition(row, lots, valueMicros);
        events.positionChanged(accountId, instrumentId, positions.lots(row), positions.openValueMicros(row));
    }

    private void pay(int accountId, int instrumentId, long micros) {
        JournalKind kind = instruments.isPremiumStyle(instrumentId) ? JournalKind.PREMIUM : JournalKind.VARIATION;
        ledger.postSigned(kind, HouseAccount.CLEARING, accountId, rates.currency(instrumentId), micros);
        positions.addPaid(holdings.obtainRow(accountId, instrumentId), micros);
    }

    /** Corrected variation and funding fall due with the settlement that they correct; premiums are never deferred. */
    private void defer(int instrumentId, int accountId, long micros, int today) {
        if (!instruments.isPremiumStyle(instrumentId)) {
            Currency currency = rates.currency(instrumentId);
            terms.correct(
                    accountId,
                    instruments.productId(instrumentId),
                    currency,
                    prices.settledDay(instrumentId),
                    today,
                    micros);
        }
    }

    /** Readers cannot derive a restated entry value and realised P&L from the position, so both are emitted. */
    private void emitResults(ErrorTrade trade) {
        int id = trade.instrumentId();
        for (int accountId : new int[] {trade.buyerAccountId(), trade.sellerAccountId()}) {
            int row = positions.find(accountId, id);
            events.positionEntered(accountId, id, positions.entryValueMicros(row));
            events.positionRealised(accountId, id, positions.realisedMicros(row, instruments.isPremiumStyle(id)));
        }
    }
}
