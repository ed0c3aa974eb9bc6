package org.calx.core.trading;

import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.clearing.Clearing;
import org.calx.core.defaults.Reduction;
import org.calx.core.liveness.Cancellation;
import org.calx.core.reference.Instruments;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.OrderType;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/**
 * Brings an account whose equity does not cover its requirement back, a step at a time: what it owes is taken from its collateral, then its orders
 * go, and if that is not enough a part of its largest position is closed in the book. The account's own limits and kill switch do not hold for it.
 */
public final class Liquidations {
    /** The label of the orders by which positions are closed. */
    public static final String LABEL = "liquidation";

    private static final int NONE = 0;

    private final TradingTables tables;
    private final OrderChecks checks;
    private final ImpliedPrices implied;
    private final OrderRemoval removal;
    private final OrderIntake intake;
    private final Matching matching;
    private final TouchedOrders touched;
    private final Clearing clearing;
    private final Instruments instruments;
    private final OrderEntry order = new OrderEntry();

    Liquidations(
            TradingTables tables,
            OrderChecks checks,
            ImpliedPrices implied,
            OrderRemoval removal,
            OrderIntake intake,
            Matching matching,
            TouchedOrders touched) {
        this.tables = tables;
        this.checks = checks;
        this.implied = implied;
        this.removal = removal;
        this.intake = intake;
        this.matching = matching;
        this.touched = touched;
        clearing = tables.clearing();
        instruments = tables.instruments();
    }

    /** Takes the next step, or says why there is none. */
    public RejectReason step(int accountId, long nowNs) {
        if (!tables.accounts().exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Currency currency = clearing.uncovered(accountId);
        if (currency == null) {
            return RejectReason.MARGIN_COVERED;
        }
        // What is owed in cash comes from collateral first: closing positions would not pay it.
        boolean isOwed = clearing.equityMicros(accountId, currency) < 0
                && clearing.collateral().countedMicros(accountId, currency) > 0;
        boolean hasOrders = hasOrders(accountId);
        RejectReason reason = isOwed || hasOrders ? RejectReason.NONE : choose(accountId, currency);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        tables.events()
                .accountLiquidated(
                        accountId,
                        currency,
                        clearing.equityMicros(accountId, currency),
                        clearing.requirementMicros(accountId, currency));
        if (isOwed) {
            clearing.collateral().take(accountId, currency);
            return RejectReason.NONE;
        }
        if (hasOrders) {
            cancelOrders(accountId);
            if (clearing.missingMicros(accountId, currency) <= 0 || choose(accountId, currency) != RejectReason.NONE) {
                return RejectReason.NONE;
            }
        }
        touched.add(accountId, order.instrumentId);
        matching.enter(intake.accept(order, nowNs), order, true);
        return RejectReason.NONE;
    }

    private boolean hasOrders(int accountId) {
        return tables.orders().orders().firstOfAccount(accountId) != Orders.NONE;
    }

    /** The lots that each account has at the best price of a side, by its id. */
    public long[] lotsAtBest(int instrumentId, int bookSide) {
        OrderTable table = tables.orders();
        OrderBook book = table.book(instrumentId);
        long[] lots = new long[tables.accounts().highestId() + 1];
        for (int slot = book.firstAt(bookSide, book.bestTicks(bookSide));
                slot != Orders.NONE;
                slot = book.nextInQueue(slot)) {
            lots[table.orders().accountId(slot)] += table.remainingLots(slot);
        }
        return lots;
    }

    /** Takes so many of them away, from the oldest orders on: they were closed outside the book. Uses the numbers up. */
    public void cutAtBest(int instrumentId, int bookSide, long[] lots) {
        OrderTable table = tables.orders();
        OrderBook book = table.book(instrumentId);
        int slot = book.firstAt(bookSide, book.bestTicks(bookSide));
        while (slot != Orders.NONE) {
            int next = book.nextInQueue(slot);
            int accountId = table.orders().accountId(slot);
            long cut = Math.min(lots[accountId], table.remainingLots(slot));
            if (cut > 0) {
                lots[accountId] -= cut;
                touched.add(accountId, instrumentId);
                removal.cut(slot, cut, CancelReason.LIQUIDATED);
            }
            slot = next;
        }
    }

    /** Cancels all orders of an account, if it has any. */
    public void cancelOrders(int accountId) {
        if (hasOrders(accountId)) {
            removal.cancel(
                    new Cancellation(
                            accountId,
                            Cancellation.ANY_SESSION,
                            tables.orders().lastSequence(),
                            CancelReason.LIQUIDATED),
                    Integer.MAX_VALUE);
        }
    }

    /** Makes {@link #order} the one that closes a part of the largest position for which there is a price, the first of equal ones. */
    private RejectReason choose(int accountId, Currency currency) {
        boolean holdsAny = false;
        int chosen = NONE;
        long largestMicros = -1;
        for (int id = 1; id <= instruments.highestId(); id++) {
            long lots = clearing.positionLots(accountId, id);
            if (lots != 0 && tables.products().spec(instruments.productId(id)).currency() == currency) {
                long micros = Math.abs(lots
                        * instruments.unitsPerLot(id)
                        * instruments.prices().valuationMicros(id));
                holdsAny = true;
                if (micros > largestMicros && hasPrice(id, lots < 0 ? Side.BUY : Side.SELL)) {
                    chosen = id;
                    largestMicros = micros;
                }
            }
        }
        if (chosen == NONE) {
            return holdsAny ? RejectReason.NO_OPPOSITE_ORDERS : RejectReason.NOTHING_TO_REDUCE;
        }
        set(accountId, chosen, currency);
        return checks.checkRoom(order);
    }

    private boolean hasPrice(int instrumentId, Side side) {
        int opposite = OrderTable.bookSide(side.opposite());
        return checks.checkTrading(instrumentId) == RejectReason.NONE
                && !checks.isCall(instrumentId)
                && implied.bestTicks(instrumentId, opposite) != OrderBook.noPrice(opposite);
    }

    private void set(int accountId, int instrumentId, Currency currency) {
        long lots = clearing.positionLots(accountId, instrumentId);
        long most = tables.products()
                .parameters(instruments.productId(instrumentId))
                .maxOrderLots();
        long part = Reduction.lots(
                Math.abs(lots),
                clearing.coverMicros(accountId, currency),
                clearing.requirementMicros(accountId, currency));
        order.clear();
        order.accountId = accountId;
        order.instrumentId = instrumentId;
        order.side = lots < 0 ? Side.BUY : Side.SELL;
        order.type = OrderType.MARKET;
        order.timeInForce = TimeInForce.IMMEDIATE_OR_CANCEL;
        order.quantityLots = Math.min(part, most);
        order.labelHigh = ShortText.high(LABEL);
        order.labelLow = ShortText.low(LABEL);
    }
}
