package org.calx.acceptance.simulator.book;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.core.book.BookListener;
import org.calx.core.book.BookSide;
import org.calx.core.book.NaiveOrderBook;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.book.ProRata;
import org.calx.model.AuctionPrice;

/** The same written for reading, from the pages on orders and auctions. */
final class NaivePieces extends Pieces {

    @Override
    protected OrderBook book(Orders orders, int instrumentId) {
        return new NaiveOrderBook(orders, instrumentId);
    }

    /** One list, in order of arrival. */
    @Override
    Waiting waiting(Orders orders, boolean buysFall) {
        record Order(int slot, boolean isRise, long triggerTicks) {}
        List<Order> all = new ArrayList<>();
        return new Waiting() {
            @Override
            public void add(int slot, long triggerTicks) {
                all.add(new Order(slot, (orders.side(slot) == BookSide.BID) != buysFall, triggerTicks));
            }

            @Override
            public void remove(int slot, long triggerTicks) {
                all.removeIf(order -> order.slot == slot);
            }

            @Override
            public int reached(long lowestTicks, long highestTicks) {
                Order rise = null;
                Order fall = null;
                for (Order order : all) {
                    if (order.isRise && order.triggerTicks <= highestTicks) {
                        rise = rise == null || order.triggerTicks < rise.triggerTicks ? order : rise;
                    } else if (!order.isRise && order.triggerTicks >= lowestTicks) {
                        fall = fall == null || order.triggerTicks > fall.triggerTicks ? order : fall;
                    }
                }
                Order next = rise == null ? fall : rise;
                return next == null ? Orders.NONE : next.slot;
            }
        };
    }

    @Override
    void share(Orders orders, OrderBook book, BookCommand command, long topOrderId, BookListener listener) {
        ((NaiveOrderBook) book)
                .matchShared(
                        command.side(),
                        command.priceTicks(),
                        command.lots(),
                        Integer.MAX_VALUE,
                        topOrderId,
                        ProRata.NOBODY,
                        SMALLEST_SHARE,
                        Math.max(0, command.more()),
                        listener);
    }

    /** Asks every limit how much would trade there, then lets one rule after another choose among what is left. */
    @Override
    AuctionPrice callPrice(OrderBook book, Lots lots, long referenceTicks) {
        Map<Long, Long> bids = levels(book, lots, BookSide.BID);
        Map<Long, Long> asks = levels(book, lots, BookSide.ASK);
        Set<Long> limits = new TreeSet<>(bids.keySet());
        limits.addAll(asks.keySet());
        List<AuctionPrice> best = new ArrayList<>();
        for (long limit : limits) {
            long demand = 0;
            for (Map.Entry<Long, Long> bid : bids.entrySet()) {
                demand += bid.getKey() >= limit ? bid.getValue() : 0;
            }
            long supply = 0;
            for (Map.Entry<Long, Long> ask : asks.entrySet()) {
                supply += ask.getKey() <= limit ? ask.getValue() : 0;
            }
            best.add(new AuctionPrice(limit, Math.min(demand, supply), demand - supply));
        }
        long volume = best.stream().mapToLong(AuctionPrice::volumeLots).max().orElse(0);
        if (volume == 0) {
            return AuctionPrice.NONE;
        }
        best.removeIf(price -> price.volumeLots() < volume);
        long surplus = best.stream()
                .mapToLong(price -> Math.abs(price.surplusLots()))
                .min()
                .orElseThrow();
        best.removeIf(price -> Math.abs(price.surplusLots()) > surplus);
        Comparator<AuctionPrice> byPrice = Comparator.comparingLong(AuctionPrice::priceTicks);
        if (best.stream().allMatch(price -> price.surplusLots() > 0)) {
            return best.stream().max(byPrice).orElseThrow();
        }
        if (best.stream().allMatch(price -> price.surplusLots() < 0)) {
            return best.stream().min(byPrice).orElseThrow();
        }
        return best.stream()
                .min(Comparator.comparingLong((AuctionPrice price) -> Math.abs(price.priceTicks() - referenceTicks))
                        .thenComparing(byPrice.reversed()))
                .orElseThrow();
    }

    private static Map<Long, Long> levels(OrderBook book, Lots lots, int side) {
        Map<Long, Long> levels = new TreeMap<>();
        for (long price = book.bestTicks(side); price != OrderBook.noPrice(side); price = book.nextTicks(side, price)) {
            levels.put(price, lots.at(side, price));
        }
        return levels;
    }
}
