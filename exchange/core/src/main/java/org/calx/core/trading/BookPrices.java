package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.risk.PreTradeRisk;
import org.calx.model.OrderType;
import org.calx.model.Pricing;
import org.calx.model.Side;

/**
 * Limits that an order takes from the book as it is when the order comes in. From then on it is a limit order like any other; one that
 * slides does so again when it is amended.
 */
final class BookPrices extends RareAttribute {
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final PreTradeRisk risk;
    private final ExchangeEvents events;
    private final ImpliedPrices implied;

    BookPrices(TradingTables tables, ImpliedPrices implied) {
        this.implied = implied;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        risk = tables.risk();
        events = tables.events();
    }

    /** Whether the order's other terms allow its limit to come from where it does. */
    static boolean fits(OrderEntry order) {
        boolean isLimit = order.type == OrderType.LIMIT && order.linkedOrderId == 0;
        return switch (order.pricing) {
            case AS_GIVEN -> true;
            case MARKET_TO_LIMIT ->
                isLimit && !order.postOnly && order.quoteGroup == 0 && order.triggerTicks == OrderEntry.NO_TRIGGER;
            case SLIDING -> isLimit && order.postOnly;
        };
    }

    /** The order's limit; of a market-to-limit order never beyond the price band, and the given one where there is no price. */
    long limitTicks(OrderEntry order, long nowNs) {
        if (order.pricing == Pricing.SLIDING) {
            return slide(order.instrumentId, order.side, order.priceTicks);
        }
        long bestBidTicks = implied.bestTicks(order.instrumentId, BookSide.BID);
        long bestAskTicks = implied.bestTicks(order.instrumentId, BookSide.ASK);
        long best = order.side == Side.BUY ? bestAskTicks : bestBidTicks;
        if (best == OrderBook.noPrice(OrderTable.bookSide(order.side.opposite()))) {
            return order.priceTicks;
        }
        long protectedTicks = risk.marketLimitTicks(order.instrumentId, order.side, bestBidTicks, bestAskTicks, nowNs);
        return order.side == Side.BUY ? Math.min(best, protectedTicks) : Math.max(best, protectedTicks);
    }

    /** The limit that an amendment gives an order. */
    long amendedTicks(int slot, long priceTicks) {
        boolean slides = terms.areAny() && terms.get(slot, RareTerms.PRICING) == Pricing.SLIDING.ordinal();
        return slides ? slide(orders.instrumentId(slot), table.sideOf(slot), priceTicks) : priceTicks;
    }

    /** One tick before the best opposite price, unless the limit does not reach that anyway. */
    long slide(int instrumentId, Side side, long priceTicks) {
        return side == Side.BUY
                ? Math.min(priceTicks, implied.bestTicks(instrumentId, BookSide.ASK) - 1)
                : Math.max(priceTicks, implied.bestTicks(instrumentId, BookSide.BID) + 1);
    }

    @Override
    void accept(int slot, OrderEntry order) {
        if (order.pricing != Pricing.AS_GIVEN) {
            terms.set(slot, RareTerms.PRICING, order.pricing.ordinal());
            tell(slot);
        }
    }

    @Override
    void tell(int slot) {
        long pricing = terms.get(slot, RareTerms.PRICING);
        if (pricing != 0) {
            events.orderInstructed(orders.accountId(slot), orders.orderId(slot), Pricing.of((int) pricing));
        }
    }
}
