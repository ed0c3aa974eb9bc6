package org.calx.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.api.book.BookDigest;
import org.calx.api.book.VisibleOrder;
import org.calx.model.Side;

/**
 * The orders of one book as everybody may see them, without their owners, and what each command does to them. What waits for a trigger is not
 * among them, and of an iceberg there is its portion.
 */
public final class VisibleOrders {
    /** From the one that has stood in its place the longest. */
    private final Map<Long, OrderView> standing = new LinkedHashMap<>();

    /** Orders that the command at hand has taken from their places, and may put elsewhere. */
    private final Set<OrderView> moving = new LinkedHashSet<>();

    private List<VisibleChange> changes = new ArrayList<>();
    private long lastPlace;
    private long changeId;
    private long changedNs;

    /** An order goes to the back of its price, if it has one: what an auction takes at any price stands at none. */
    void stand(OrderView order) {
        order.place = ++lastPlace;
        if (order.atMarket) {
            return;
        }
        boolean moves = moving.remove(order);
        standing.remove(order.orderId);
        standing.put(order.orderId, order);
        note(moves ? VisibleChange.Action.REPLACE : VisibleChange.Action.ADD, order, order.shownLots(), 0);
    }

    /** Lots of an order in the book have traded. */
    void trade(OrderView order, long lots) {
        if (!standing.containsKey(order.orderId)) {
            return;
        }
        note(VisibleChange.Action.EXECUTE, order, order.shownLots(), lots);
        if (order.shownLots() == 0) {
            standing.remove(order.orderId);
        }
    }

    /** An order in the book shows less than before. */
    void reduce(OrderView order) {
        note(VisibleChange.Action.CANCEL, order, order.shownLots(), 0);
    }

    /** An order has lost its place by an amendment, and may trade before it stands again. */
    void move(OrderView order) {
        if (standing.remove(order.orderId) != null) {
            moving.add(order);
        }
    }

    /** An order ends, wherever it is. */
    void end(OrderView order) {
        if (standing.remove(order.orderId) != null) {
            note(VisibleChange.Action.CANCEL, order, 0, 0);
        }
    }

    private void note(VisibleChange.Action action, OrderView order, long shownLots, long tradedLots) {
        changes.add(new VisibleChange(
                action, new VisibleOrder(order.orderId, order.side, order.priceTicks, shownLots), tradedLots));
    }

    /** Ends a command: what it did, in its order. */
    List<VisibleChange> endCommand(long sequence, long timestampNs) {
        moving.forEach(order -> note(VisibleChange.Action.CANCEL, order, 0, 0));
        moving.clear();
        if (changes.isEmpty()) {
            return List.of();
        }
        List<VisibleChange> done = changes;
        changes = new ArrayList<>();
        changeId = sequence;
        changedNs = timestampNs;
        return done;
    }

    /** The orders that have a limit, in no order. */
    Collection<OrderView> standing() {
        return standing.values();
    }

    /** Those of a side, in the order in which they trade. */
    public List<VisibleOrder> orders(Side side) {
        Comparator<OrderView> byPrice = Comparator.comparingLong(order -> -side.sign() * order.priceTicks);
        return standing.values().stream()
                .filter(order -> order.side == side)
                .sorted(byPrice)
                .map(order -> new VisibleOrder(order.orderId, side, order.priceTicks, order.shownLots()))
                .toList();
    }

    /** What the orders of both sides give by the rule of {@link BookDigest}. */
    public long digest() {
        return BookDigest.of(orders(Side.BUY), orders(Side.SELL));
    }

    /** Number of the last event of the command that last changed an order here, 0 before the first. */
    public long changeId() {
        return changeId;
    }

    /** Log time of that command. */
    public long changedNs() {
        return changedNs;
    }
}
