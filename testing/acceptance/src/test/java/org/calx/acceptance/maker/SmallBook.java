package org.calx.acceptance.maker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.calx.model.Side;

/** Orders of one instrument by price and time. */
final class SmallBook {

    /** An order of the participant, or of somebody else if it has no id. */
    static final class Order {
        final Side side;
        final String orderId;
        String clientId;
        long ticks;
        long lots;
        long filled;

        Order(Side side, String orderId, String clientId, long ticks, long lots) {
            this.side = side;
            this.orderId = orderId;
            this.clientId = clientId;
            this.ticks = ticks;
            this.lots = lots;
        }

        boolean isOwn() {
            return clientId != null;
        }

        long left() {
            return lots - filled;
        }
    }

    /** Told of each trade after it has changed both orders. */
    interface Trades {
        void onTrade(Order taker, Order maker, long lots);
    }

    private final List<Order> orders = new ArrayList<>();

    Stream<Order> orders() {
        return orders.stream();
    }

    /** The best order on a side, null for none. */
    Order best(Side side) {
        return orders.stream()
                .filter(order -> order.side == side)
                .min(Comparator.comparingLong(order -> -side.sign() * order.ticks))
                .orElse(null);
    }

    boolean wouldTrade(Side side, long ticks) {
        Order other = best(side.opposite());
        return other != null && side.sign() * (ticks - other.ticks) >= 0;
    }

    /** Trades what it can; the caller decides whether the rest stays. */
    void match(Order taker, Trades trades) {
        while (taker.left() > 0 && wouldTrade(taker.side, taker.ticks)) {
            Order maker = best(taker.side.opposite());
            long lots = Math.min(taker.left(), maker.left());
            taker.filled += lots;
            maker.filled += lots;
            if (maker.left() == 0) {
                orders.remove(maker);
            }
            trades.onTrade(taker, maker, lots);
        }
    }

    void rest(Order order) {
        orders.add(order);
    }

    boolean remove(Order order) {
        return orders.remove(order);
    }
}
