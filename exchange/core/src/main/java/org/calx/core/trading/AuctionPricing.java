package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.CallPrice;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.reference.Instruments;
import org.calx.model.AuctionLots;
import org.calx.model.AuctionPrice;
import org.calx.model.OrderType;
import org.calx.model.PaperBook;
import org.calx.model.PaperOrder;
import org.calx.model.ProtocolVersion;
import org.calx.model.QuoteUsage;

/** Finds the price of a crossed book from its executable lots; before protocol version 11 from all its lots. */
final class AuctionPricing {
    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final Instruments instruments;
    private final QuoteGroups quoteGroups;

    AuctionPricing(TradingTables tables, QuoteGroups quoteGroups) {
        this.tables = tables;
        this.quoteGroups = quoteGroups;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        instruments = tables.instruments();
    }

    /** {@link AuctionPrice#NONE} if nothing can trade, such as where only orders of one account cross. */
    AuctionPrice of(int instrumentId) {
        OrderBook book = table.book(instrumentId);
        long referenceTicks = Math.floorDiv(
                instruments.prices().settlementMicros(instrumentId), instruments.tickMicros(instrumentId));
        if (!tables.isOpenVenue()) {
            return CallPrice.of(book, (all, side, ticks) -> collect(all, book, side, ticks), referenceTicks);
        }
        PaperBook paper = new PaperBook(owners(instrumentId), quoteGroups.exposure(instrumentId));
        for (int side = BookSide.BID; side <= BookSide.ASK; side++) {
            long lastTicks = book.bestTicks(BookSide.opposite(side));
            for (long ticks = book.bestTicks(side);
                    !ImpliedPrices.isBetter(side, lastTicks, ticks);
                    ticks = book.nextTicks(side, ticks)) {
                for (int slot = book.firstAt(side, ticks); slot != Orders.NONE; slot = book.nextInQueue(slot)) {
                    paper.add(copy(slot), tables.has(ProtocolVersion.KEPT_PROMISES) ? orders.orderId(slot) : 0);
                }
            }
        }
        return paper.auction(referenceTicks);
    }

    private PaperBook.Owners owners(int instrumentId) {
        return new PaperBook.Owners() {
            @Override
            public long positionLots(int accountId) {
                return tables.clearing().positionLots(accountId, instrumentId);
            }

            @Override
            public QuoteUsage usage(int accountId, int quoteGroup) {
                return quoteGroups.usage(accountId, quoteGroup);
            }
        };
    }

    private PaperOrder copy(int slot) {
        return new PaperOrder(
                orders.accountId(slot),
                table.sideOf(slot),
                orders.priceTicks(slot),
                isMarket(slot) && terms.get(slot, RareTerms.AUCTION_ONLY) != 0,
                orders.remainingLots(slot),
                table.hiddenLots(slot),
                terms.get(slot, RareTerms.DISPLAY_LOTS),
                terms.get(slot, RareTerms.SELF_MATCH) != 0,
                terms.reducesNet(slot),
                quoteGroups.numberOf(slot));
    }

    private boolean isMarket(int slot) {
        return table.details().type(slot) == OrderType.MARKET;
    }

    /** Orders without a limit are told apart only where there can be any. */
    private void collect(AuctionLots collected, OrderBook book, int side, long ticks) {
        if (!table.callOrders().areIn(book.instrumentId())) {
            collected.add(OrderTable.side(side), ticks, table.lotsAt(book.instrumentId(), side, ticks), false);
            return;
        }
        for (int slot = book.firstAt(side, ticks); slot != Orders.NONE; slot = book.nextInQueue(slot)) {
            collected.add(OrderTable.side(side), ticks, table.remainingLots(slot), isMarket(slot));
        }
    }
}
