package org.calx.core.clearing;

import java.util.function.ObjIntConsumer;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.margin.Backlog;
import org.calx.core.margin.Holdings;
import org.calx.core.margin.Margins;
import org.calx.core.margin.OrderMargin;
import org.calx.core.margin.OrderPairs;
import org.calx.core.margin.QuoteOrders;
import org.calx.core.margin.RuleChanges;
import org.calx.core.margin.SpreadOrders;
import org.calx.core.margin.WorkingOrders;
import org.calx.core.position.Positions;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/**
 * The door to clearing. The engine reserves margin for an order that it accepts, reports fills and cancellations, and
 * ends every command with {@link #endCommand}.
 *
 * <p>An order's life: {@link #reserve} its whole quantity when it is accepted; {@link #fill} for each trade, which takes
 * the filled lots out of both orders' reserves; {@link #release} for what is cancelled or amended away.
 * An order that trades at once is {@link #admit}ted, and only what is left of it then reserved.
 *
 * <p>Ids that are passed in must exist, and an instrument whose orders are reserved must have a risk array and its
 * product parameters; the engine and {@code org.calx.core.risk} see to that.
 */
public final class Clearing {
    /** In place of a limit: the lots of the aggressor are not reserved. */
    public static final long NOT_RESERVED = Long.MIN_VALUE;

    private final Instruments instruments;
    private final ExchangeEvents events;
    private final Ledger ledger;
    private final Positions positions;
    private final Margins margins;
    private final Holdings holdings;
    private final Funds funds;
    private final DefaultFund defaultFund;
    private final Payments payments;
    private final Collateral collateral;
    private final Fees fees;
    private final Variation variation;
    private final Corrections corrections;
    private final Transfers transfers;
    private final Takeovers takeovers;
    private final ClearingAudit audit;
    private final ClearingSnapshot snapshot;

    /**
     * An empty clearing house. {@code workingOrders} is asked only while a price or parameter changes.
     *
     * @param step positions and orders that are revalued in one command, usually {@link Backlog#STEP}
     */
    public Clearing(
            VenueLimits limits,
            Products products,
            Instruments instruments,
            Accounts accounts,
            WorkingOrders workingOrders,
            ExchangeEvents events,
            int step) {
        this.instruments = instruments;
        this.events = events;
        ledger = new Ledger(limits.maxAccounts(), events);
        positions = new Positions(limits.maxAccounts(), limits.maxInstruments());
        margins = new Margins(limits, products, instruments, accounts, positions, workingOrders, events, step);
        holdings = margins.holdings();
        CollateralRegister register = new CollateralRegister(limits.maxAccounts(), ledger, margins, events);
        funds = new Funds(ledger, margins, register, events);
        collateral = new Collateral(products, accounts, register, ledger, funds, margins, events);
        defaultFund = new DefaultFund(ledger, funds);
        payments = new Payments(accounts, ledger, funds, events);
        fees = new Fees(limits.maxAccounts(), products, instruments, accounts, events);
        transfers = new Transfers(instruments, positions, margins, funds, ledger, events);
        variation = new Variation(instruments, positions, transfers.sides(), margins, funds, ledger, events);
        corrections = new Corrections(instruments, positions, transfers.sides(), margins, funds.terms, ledger, events);
        takeovers = new Takeovers(instruments, positions, transfers, ledger);
        audit = new ClearingAudit(limits.maxAccounts(), instruments, positions, ledger, margins, funds, payments);
        snapshot = new ClearingSnapshot(instruments, positions, margins, ledger, events);
    }

    /** Checks and books a deposit. */
    public RejectReason deposit(int accountId, Currency currency, long amountMicros) {
        return payments.deposit(accountId, currency, amountMicros);
    }

    /** Checks and books a withdrawal: no more than the cash, and no more than equity above the requirement. */
    public RejectReason withdraw(int accountId, Currency currency, long amountMicros) {
        return payments.withdraw(accountId, currency, amountMicros);
    }

    /** Money that comes in and goes out in two steps. */
    public Payments payments() {
        return payments;
    }

    /** Money that is held against defaults. */
    public DefaultFund defaultFund() {
        return defaultFund;
    }

    /** What covers margin besides cash. */
    public Collateral collateral() {
        return collateral;
    }

    /** Positions and cash that change hands without a trade. */
    public Transfers transfers() {
        return transfers;
    }

    // Orders

    /** Adds what an order of these lots may cost to the account's margin. */
    public void reserve(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        Instrument instrument = instruments.row(instrumentId);
        if (instrument.isSpread()) {
            margins.spreads().add(accountId, instrumentId, side, priceTicks, lots);
            return;
        }
        holdings.addOrder(holdings.obtainRow(accountId, instrumentId), instrument, side, priceTicks, lots);
    }

    /** Makes ready for fills of an order that is not reserved. */
    public void admit(int accountId, int instrumentId) {
        holdings.obtainRow(accountId, instrumentId);
    }

    /** Takes it out again: cancelled lots, or the old terms of an amended order. */
    public void release(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        Instrument instrument = instruments.row(instrumentId);
        if (instrument.isSpread()) {
            margins.spreads().add(accountId, instrumentId, side, priceTicks, -lots);
            return;
        }
        holdings.addOrder(positions.find(accountId, instrumentId), instrument, side, priceTicks, -lots);
    }

    /** Pairs of orders of which one cancels the other. */
    public OrderPairs pairs() {
        return margins.pairs();
    }

    /** Orders in spreads: before one fills its legs are parted, which are then filled at the prices that they are reserved at. */
    public SpreadOrders spreads() {
        return margins.spreads();
    }

    /** Orders in quote groups, which count for no more than the group may trade. */
    public QuoteOrders quotes() {
        return margins.quotes();
    }

    /**
     * Clears a fill against both sides: reserves shrink, positions, premiums and fees are booked, {@code positionChanged} and
     * {@code posted} are emitted, aggressor first. The engine emits {@code trade} before it calls this.
     *
     * @param priceTicks price of the trade
     * @param aggressorLimitTicks the price that the aggressor was reserved at, or {@link #NOT_RESERVED}
     * @param aggressorFeeMicros what it pays, negative for a rebate
     * @param restingLimitTicks the same of the resting order
     */
    public void fill(
            int instrumentId,
            long priceTicks,
            long lots,
            Side aggressorSide,
            int aggressorAccountId,
            long aggressorLimitTicks,
            long aggressorFeeMicros,
            int restingAccountId,
            long restingLimitTicks,
            long restingFeeMicros) {
        Instrument instrument = instruments.row(instrumentId);
        long value = instrument.valueMicros(lots, priceTicks * instrument.tickMicros());
        fillSide(aggressorAccountId, instrument, aggressorSide, aggressorLimitTicks, lots, value, aggressorFeeMicros);
        Side restingSide = aggressorSide.opposite();
        fillSide(restingAccountId, instrument, restingSide, restingLimitTicks, lots, value, restingFeeMicros);
    }

    private void fillSide(
            int accountId, Instrument instrument, Side side, long limitTicks, long lots, long value, long fee) {
        int row = positions.find(accountId, instrument.id());
        holdings.history().recordFill(row, side.sign() * lots, side.sign() * value);
        if (limitTicks == NOT_RESERVED) {
            holdings.addPosition(row, side.sign() * lots, side.sign() * value);
        } else {
            holdings.fill(row, side, limitTicks, lots, value);
        }
        events.positionChanged(accountId, instrument.id(), positions.lots(row), positions.openValueMicros(row));
        transfers.sides().fill(row, side.sign() * lots, side.sign() * value);
        if (instrument.isPremiumStyle()) {
            long premium = -side.sign() * value;
            ledger.postSigned(JournalKind.PREMIUM, HouseAccount.CLEARING, accountId, instrument.currency(), premium);
            positions.addPaid(row, premium);
        }
        ledger.postSigned(JournalKind.TRADING_FEE, HouseAccount.FEES, accountId, instrument.currency(), -fee);
    }

    /** What fills cost. */
    public Fees fees() {
        return fees;
    }

    // Prices and parameters: each revalues the positions and working orders that it touches

    /** Checks a mark, then values the instrument at it. Emits {@code markSet}. */
    public RejectReason setMark(int instrumentId, long markMicros, long nowNs) {
        return margins.prices().setMark(instrumentId, markMicros, nowNs);
    }

    /** Checks a risk array, then puts it in force. Emits {@code riskArraySet}. */
    public RejectReason setRiskArray(int instrumentId, long version, long[] lossMicrosPerLot) {
        return margins.prices().setRiskArray(instrumentId, version, lossMicrosPerLot);
    }

    /** What operators set: parameters, rules and limits that margin depends on. */
    public RuleChanges rules() {
        return margins.rules();
    }

    /** The accounts whose margin is stale after such a change. */
    public Backlog backlog() {
        return margins.backlog();
    }

    /** Whether the account's margin waits to be counted anew after such a change. */
    public boolean isStale(int accountId) {
        return backlog().isStale(accountId);
    }

    /** Trades that were errors. */
    public Corrections corrections() {
        return corrections;
    }

    /** Portfolios that go from one account to another. */
    public Takeovers takeovers() {
        return takeovers;
    }

    /** Values an instrument at a price that no band is held against: to try something out on a copy of the state. */
    public void tryPrice(int instrumentId, long priceMicros) {
        margins.prices().valueAtSettlement(instrumentId, priceMicros);
    }

    /** Has an account get an amount, or pay it if it is below zero, with nobody on the other side: on such a copy. */
    public void tryPayment(int accountId, Currency currency, long amountMicros) {
        ledger.postSigned(JournalKind.PREMIUM, HouseAccount.CLEARING, accountId, currency, amountMicros);
    }

    /** What holders are paid at settlement prices. */
    public Variation variation() {
        return variation;
    }

    // Questions

    /** Signed lots. */
    public long positionLots(int accountId, int instrumentId) {
        return positions.lots(positions.find(accountId, instrumentId));
    }

    /** What the position has cost since the last settlement, micros of money. */
    public long openValueMicros(int accountId, int instrumentId) {
        return positions.openValueMicros(positions.find(accountId, instrumentId));
    }

    /** Remaining lots of the account's working orders on a side. */
    public long openLots(int accountId, int instrumentId, Side side) {
        return positions.openLots(positions.find(accountId, instrumentId), side);
    }

    /** The position that the account's orders on a side could reach with these lots more: long for buys, short for sells. */
    public long reachLots(int accountId, int instrumentId, Side side, long lots) {
        int row = positions.find(accountId, instrumentId);
        return lots + side.sign() * positions.lots(row) + positions.openLots(row, side);
    }

    /** Whether any account has had an order or a position in the instrument since it was listed. */
    public boolean isUsed(int instrumentId) {
        return positions.first(instrumentId) != Positions.NONE;
    }

    /** Balance of a ledger account: an account's cash, or a {@link HouseAccount}. */
    public long balanceMicros(int ledgerAccountId, Currency currency) {
        return ledger.balanceMicros(ledgerAccountId, currency);
    }

    /** Gain or loss of all positions at their valuation prices since the last settlement. */
    public long floatingMicros(int accountId, Currency currency) {
        return margins.unrealisedMicros(accountId, currency);
    }

    /** Cash plus the value of all positions at their valuation prices since the last settlement. */
    public long equityMicros(int accountId, Currency currency) {
        return funds.equityMicros(accountId, currency);
    }

    /** What the account must hold for its positions and working orders. */
    public long requirementMicros(int accountId, Currency currency) {
        return margins.requirementMicros(accountId, currency);
    }

    /** What covers that: equity, and what the account's collateral counts for. */
    public long coverMicros(int accountId, Currency currency) {
        return funds.coverMicros(accountId, currency);
    }

    /** The same with an order in the instrument, for whose product some collateral may not count. */
    public long coverMicros(int accountId, Currency currency, int instrumentId) {
        return funds.coverMicros(accountId, currency, instruments.productId(instrumentId));
    }

    /** What the account has to pay in: what its margin is not covered by, or what it owes in cash if that is more. Not above 0 for nothing. */
    public long missingMicros(int accountId, Currency currency) {
        return funds.missingMicros(accountId, currency);
    }

    /** The first currency in which the account has to pay in something; null for none. */
    public Currency uncovered(int accountId) {
        return funds.uncovered(accountId);
    }

    /** The account's highest equity at a daily settlement, moved by what was paid in and out since. */
    public long highestEquityMicros(int accountId, Currency currency) {
        return margins.highestEquityMicros(accountId, currency);
    }

    /** The value of the most that fills could make of the account's positions in the currency, with one more order. */
    public long reachValueWithMicros(int accountId, int instrumentId, Side side, long lots) {
        return margins.reachValueWithMicros(accountId, instrumentId, side, lots);
    }

    /** By how much the account's requirement would rise with one more order; never below zero. Changes nothing. */
    public long addedRequirementMicros(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        return margins.addedRequirementMicros(accountId, instrumentId, side, priceTicks, lots);
    }

    /** Whether the order surely raises it by no more than this, found without counting it; no says nothing. */
    public boolean isAddedAtMost(long micros, int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        return margins.isAddedAtMost(micros, accountId, instruments.row(instrumentId), side, priceTicks, lots);
    }

    /** What the product's margin with one more order is made of; holds until the next call. */
    public OrderMargin marginWith(int accountId, int instrumentId, Side side, long priceTicks, long lots) {
        return margins.with(accountId, instrumentId, side, priceTicks, lots);
    }

    /** The same with the orders that are reserved. */
    public OrderMargin margin(int accountId, int instrumentId) {
        return margins.of(accountId, instrumentId);
    }

    /** How often all positions of an account in a product were looked at for what it requires. */
    public long walks() {
        return margins.walks();
    }

    /** What accounts must hold, in its parts. */
    public Margins margins() {
        return margins;
    }

    // Command end, audit, snapshot

    /** Shows whose equity or requirement this command may have changed, before {@link #endCommand}. */
    public void forEachTouched(ObjIntConsumer<Currency> visitor) {
        margins.forEachTouched(visitor);
    }

    /** Emits {@code requirementChanged} for each account and currency whose requirement this command changed. */
    public void endCommand() {
        collateral.endCommand();
        margins.endCommand();
    }

    /** Checks every invariant of clearing from scratch. @throws IllegalStateException if one is broken */
    public void audit() {
        audit.check(variation);
        collateral.audit();
    }

    /** Writes what clearing holds, and reads it again. */
    public ClearingSnapshot snapshot() {
        return snapshot;
    }
}
