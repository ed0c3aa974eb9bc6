package org.calx.view;

import org.calx.api.event.ExchangeEvent;
import org.calx.model.AuctionEnd;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.Side;
import org.calx.view.Transaction.Kind;

/**
 * Says what journal entries and changed positions mean to their accounts: here alone. It is shown each event before it changes
 * anything, once the mirror is whole.
 *
 * <p>After a trade clearing tells the aggressor's position and entries, then the resting side's; after a settlement price each holder's
 * entries, then its position.
 */
final class Transactions {
    private final Listings listings;
    private final Accounts accounts;
    private final Changes changes;
    private ExchangeEvent.Trade trade;
    private ExchangeEvent.BasisAgreed basis;
    private int sidesTold;
    private InstrumentView corrected;
    private long correctedTradeId;
    private long correctedTicks;
    private SettlementView settlement;
    private ExchangeEvent.FundingPaid funding;
    private ExchangeEvent.BankEntryBooked bankEntry;
    private boolean isSold;
    private Transaction last;

    /** False if nobody reads transactions. Only settlements and funding are followed then. */
    boolean areRead;

    Transactions(Listings listings, Accounts accounts, Changes changes) {
        this.listings = listings;
        this.accounts = accounts;
        this.changes = changes;
    }

    void see(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case ExchangeEvent.BasisAgreed e -> basis = e;
            case ExchangeEvent.BlockTraded e -> traded(withoutOrders(e));
            case ExchangeEvent.TradeBusted e -> correct(e.tradeId(), e.instrumentId(), e.priceTicks());
            case ExchangeEvent.TradeAdjusted e -> correct(e.tradeId(), e.instrumentId(), e.newPriceTicks());
            case ExchangeEvent.SideLotsSet e -> sidesChanged(e);
            case ExchangeEvent.SettlementPriceSet e ->
                settle(e.instrumentId(), false, e.businessDay(), e.priceMicros(), sequence, timestampNs);
            case ExchangeEvent.SettlementStepped e ->
                settlement = settlement(
                        listings.instrument(e.instrumentId()),
                        false,
                        e.businessDay(),
                        e.priceMicros(),
                        sequence,
                        timestampNs);
            case ExchangeEvent.PositionMoved e -> moved(e, sequence, timestampNs);
            case ExchangeEvent.FundingPaid e -> funding = e;
            case ExchangeEvent.BankEntryBooked e -> bankEntry = e;
            case ExchangeEvent.PortfolioAuctionEnded e -> isSold = e.end() == AuctionEnd.SOLD;
            case ExchangeEvent.InstrumentExpired e ->
                settle(e.instrumentId(), true, e.businessDay(), e.priceMicros(), sequence, timestampNs);
            default -> {}
        }
    }

    void traded(ExchangeEvent.Trade event) {
        trade = event;
        sidesTold = 0;
    }

    void posted(ExchangeEvent.Posted entry, long sequence, long timestampNs) {
        if (areRead || entry.kind() == JournalKind.FUNDING) {
            long amount = entry.amountMicros();
            move(entry, entry.debitAccountId(), -amount, entry.debitBalanceMicros(), sequence, timestampNs);
            move(entry, entry.creditAccountId(), amount, entry.creditBalanceMicros(), sequence, timestampNs);
        }
    }

    private void moved(ExchangeEvent.PositionMoved move, long sequence, long timestampNs) {
        begin(
                Kind.MOVE,
                accounts.get(move.accountId()),
                listings.instrument(move.instrumentId()),
                sequence,
                timestampNs);
        last.ownRare().moveReason = move.reason();
        last.ownRare().takenPriceMicros = move.priceMicros();
        last.lots = move.changeLots();
        last.positionLots = last.account.position(last.instrument).lots() + move.changeLots();
    }

    /** The sides follow the change of the net position that began the last transaction. */
    private void sidesChanged(ExchangeEvent.SideLotsSet event) {
        if (last != null
                && last.lots != 0
                && last.sideChange == null
                && last.account.accountId == event.accountId()
                && last.instrument == listings.instrument(event.instrumentId())) {
            Side opened = last.lots > 0 ? Side.BUY : Side.SELL;
            SideView before = SideView.of(last.account, last.instrument, opened.opposite());
            SideView after = SideView.of(event, opened.opposite());
            last.sideChange = new SideChange(
                    Math.max(0, before.olderLots() - after.olderLots()),
                    Math.max(0, before.todayLots() - after.todayLots()),
                    SideView.of(event, opened).todayLots()
                            - SideView.of(last.account, last.instrument, opened).todayLots());
        }
    }

    private void correct(long tradeId, int instrumentId, long priceTicks) {
        correctedTradeId = tradeId;
        corrected = listings.instrument(instrumentId);
        correctedTicks = priceTicks;
    }

    /** A trade agreed outside the book, as one in it without orders: its buyer is told first. */
    private static ExchangeEvent.Trade withoutOrders(ExchangeEvent.BlockTraded block) {
        return new ExchangeEvent.Trade(
                block.tradeId(),
                block.instrumentId(),
                block.priceTicks(),
                block.quantityLots(),
                Side.BUY,
                0,
                block.buyerAccountId(),
                0,
                block.feeMicros(),
                0,
                block.sellerAccountId(),
                0,
                block.sellerFeeMicros());
    }

    void endCommand() {
        for (int i = 0; i < changes.transactions.size(); i++) {
            Transaction transaction = changes.transactions.get(i);
            transaction.account.addTransaction(transaction);
        }
        basis = null;
        trade = null;
        corrected = null;
        settlement = null;
        funding = null;
        bankEntry = null;
        isSold = false;
        last = null;
    }

    /** A state image tells again what has been settled. */
    private void settle(int instrumentId, boolean isFinal, int day, long priceMicros, long sequence, long timestampNs) {
        InstrumentView instrument = listings.instrument(instrumentId);
        if (instrument.isExpired() || !isFinal && instrument.settledDay() == day) {
            return;
        }
        settlement = settlement(instrument, isFinal, day, priceMicros, sequence, timestampNs);
        listings.add(settlement);
        changes.settlements.add(settlement);
        trade = null;
        last = null;
    }

    private static SettlementView settlement(
            InstrumentView instrument, boolean isFinal, int day, long priceMicros, long sequence, long timestampNs) {
        long indexMicros = instrument.product.fixings.lastMicros;
        return new SettlementView(
                instrument,
                isFinal,
                day,
                priceMicros,
                indexMicros,
                instrument.openInterestLots(),
                timestampNs,
                sequence);
    }

    void positionChanged(ExchangeEvent.PositionChanged event, long sequence, long timestampNs) {
        if (!areRead) {
            return;
        }
        AccountView account = accounts.get(event.accountId());
        InstrumentView instrument = listings.instrument(event.instrumentId());
        long changeLots = event.positionLots() - account.position(instrument).lots();
        if (trade != null && trade.instrumentId() == event.instrumentId() && sidesTold < 2) {
            sidesTold++;
            begin(Kind.TRADE, account, instrument, sequence, timestampNs);
            last.trade = trade;
            last.isAggressor = sidesTold == 1;
            // The exchange is the first trade of its command.
            if (basis != null) {
                last.ownRare().physical = PhysicalLeg.of(basis.basisMicros(), account.position(instrument), changeLots);
            }
            basis = sidesTold == 1 ? basis : null;
            last.lots = changeLots;
            last.positionLots = event.positionLots();
        } else if (isSold && changeLots != 0) {
            begin(Kind.TAKEOVER, account, instrument, sequence, timestampNs);
            long valueMicros =
                    event.openValueMicros() - account.position(instrument).openValueMicros();
            last.ownRare().takenPriceMicros = valueMicros / (changeLots * instrument.spec.unitsPerLot());
            last.lots = changeLots;
            last.positionLots = event.positionLots();
        } else if (corrected == instrument) {
            begin(Kind.CORRECTION, account, instrument, sequence, timestampNs);
            last.lots = changeLots;
            last.positionLots = event.positionLots();
        } else if (settlement != null && settlement.isFinal() && changeLots != 0) {
            boolean expired = settlement.instrument() == instrument;
            if (!expired || last == null || last.account != account || last.kind != Kind.EXPIRY) {
                begin(expired ? Kind.EXPIRY : Kind.CASCADE, account, instrument, sequence, timestampNs);
            }
            last.lots = expired ? -changeLots : changeLots;
            last.positionLots = event.positionLots();
        }
    }

    private void move(
            ExchangeEvent.Posted entry, int ledgerId, long micros, long balance, long sequence, long timestampNs) {
        AccountView account = accounts.orNull(owner(ledgerId));
        if (account == null) {
            return;
        }
        boolean isFee = entry.kind() == JournalKind.TRADING_FEE || entry.kind() == JournalKind.SETTLEMENT_FEE;
        boolean isPaid = entry.kind() == JournalKind.PREMIUM || corrected != null;
        boolean isBetweenOwn =
                ledgerId == entry.creditAccountId() && owner(entry.debitAccountId()) == account.accountId;
        // A transaction has one cash entry, so funding that a bust returns is one of its own.
        boolean goesOn = last != null
                && last.account == account
                && (isFee || isPaid || isBetweenOwn)
                && entry.kind() != JournalKind.FUNDING;
        if (!goesOn && corrected != null) {
            begin(Kind.CORRECTION, account, corrected, sequence, timestampNs);
            last.positionLots = account.position(corrected).lots();
        } else if (!goesOn) {
            begin(entry, account, sequence, timestampNs);
        }
        if (FundPart.is(ledgerId)) {
            last.ownRare().fundJournalId = entry.journalId();
            last.ownRare().fundMicros = micros;
            return;
        }
        if (isFee) {
            last.feeJournalId = entry.journalId();
            last.feeMicros = -micros;
        } else {
            last.cashJournalId = entry.journalId();
            last.cashMicros = micros;
        }
        last.balanceMicros = balance;
    }

    /** Whose cash or part of the default fund a ledger account is. */
    private static int owner(int ledgerAccountId) {
        return FundPart.is(ledgerAccountId) ? FundPart.accountId(ledgerAccountId) : ledgerAccountId;
    }

    private void begin(ExchangeEvent.Posted entry, AccountView account, long sequence, long timestampNs) {
        Kind kind =
                switch (entry.kind()) {
                    case DEPOSIT -> Kind.DEPOSIT;
                    case WITHDRAWAL -> Kind.WITHDRAWAL;
                    case VARIATION -> Kind.SETTLEMENT;
                    case FINAL_SETTLEMENT, SETTLEMENT_FEE -> Kind.EXPIRY;
                    case FUNDING -> Kind.FUNDING;
                    case FUND_CONTRIBUTION -> Kind.DEFAULT_FUND;
                    case DEFAULT_LOSS, ASSESSMENT, GAINS_HAIRCUT -> Kind.DEFAULT_LOSS;
                    case INTEREST -> Kind.INTEREST;
                    case AUCTION_PAYMENT -> Kind.TAKEOVER;
                    case COLLATERAL, COLLATERAL_TAKEN -> Kind.COLLATERAL;
                    case TRANSFER, COMMISSION, MEMBER_GUARANTEE, HOLD, HOLD_PAYMENT, ROUNDING -> Kind.TRANSFER;
                    case ESCROW, DELIVERY_PAYMENT, DELIVERY_DAMAGES -> Kind.DELIVERY;
                    case TRADING_FEE, PREMIUM, HOUSE_CAPITAL -> Kind.OTHER;
                    case null -> Kind.OTHER;
                };
        if (kind == Kind.FUNDING) {
            InstrumentView instrument = listings.instrument(funding.instrumentId());
            begin(kind, account, instrument, sequence, timestampNs);
            last.ownRare().funding = funding;
            last.lots = account.position(instrument).lots();
            last.positionLots = last.lots;
            return;
        }
        boolean isSettled = (kind == Kind.SETTLEMENT || kind == Kind.EXPIRY) && settlement != null;
        if (!isSettled) {
            add(new Transaction(
                    kind, account, null, entry.currency(), listings.latestBusinessDay(), timestampNs, sequence));
            last.entryKind = entry.kind();
            if (kind == Kind.TRANSFER) {
                last.otherAccountId =
                        entry.debitAccountId() == account.accountId ? entry.creditAccountId() : entry.debitAccountId();
            }
            if (bankEntry != null) {
                last.ownRare().bankReference = bankEntry.bankReference();
            }
            return;
        }
        begin(kind, account, settlement.instrument(), sequence, timestampNs);
        last.lots = account.position(settlement.instrument()).lots();
        last.positionLots = kind == Kind.EXPIRY ? 0 : last.lots;
    }

    private void begin(Kind kind, AccountView account, InstrumentView instrument, long sequence, long timestampNs) {
        boolean isSettled = kind == Kind.SETTLEMENT || kind == Kind.EXPIRY || kind == Kind.CASCADE;
        int day = isSettled ? settlement.businessDay() : instrument.product.market.businessDay();
        Currency currency = instrument.product.spec.currency();
        add(new Transaction(kind, account, instrument, currency, day, timestampNs, sequence));
        last.settlement = isSettled ? settlement : null;
        if (kind == Kind.CORRECTION) {
            last.ownRare().correctedTradeId = correctedTradeId;
            last.ownRare().correctedTicks = correctedTicks;
        }
    }

    private void add(Transaction transaction) {
        last = transaction;
        changes.transactions.add(transaction);
    }
}
