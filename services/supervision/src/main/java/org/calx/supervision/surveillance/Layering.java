package org.calx.supervision.surveillance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.model.CancelReason;
import org.calx.model.Side;
import org.calx.supervision.market.Book;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.Order;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/**
 * The cycles of {@link Spoofing} that stay under its sizes: many small orders against few, or a modest imbalance again and again. A market
 * maker does either now and then, so they count only where they make up much of a group's trading.
 */
final class Layering implements Conduct, Stateful {
    /** Layers outnumber the orders of the other side by this factor. */
    private static final int ORDER_RATIO = 3;

    private static final int MODEST_SIZE_RATIO = 2;
    private static final int BLATANT_ORDERS = 6;
    private static final int BLATANT_LEVELS = 3;
    private static final double LAYERED_SHARE = 0.2;
    private static final double MODEST_SHARE = 0.6;
    private static final int KEPT_FILLS = 32;

    /** A group in an instrument or a product. The arrays are by side. */
    private static final class Trader implements Stateful {
        final int[] restingOrders = new int[2];
        final long[] shownLots = new long[2];
        final Cycle[] cycles = new Cycle[2];
        /** The first fill of each of its latest orders. */
        final Deque<Fill> fills = new ArrayDeque<>(2);

        int layeredCycles;
        int modestCycles;
        int filledOrders;

        @Override
        public void transfer(StateTransfer state) {
            for (int side = 0; side < cycles.length; side++) {
                restingOrders[side] = state.of(restingOrders[side]);
                cycles[side] = state.of(cycles[side], Cycle::new);
            }
            state.of(shownLots);
            state.all(fills, fill -> Fill.transfer(state, fill));
            layeredCycles = state.of(layeredCycles);
            modestCycles = state.of(modestCycles);
            filledOrders = state.of(filledOrders);
        }
    }

    /** The fills of one order, and what was withdrawn from the other side after them. */
    private static final class Cycle implements Stateful {
        final Set<Long> prices = new HashSet<>();
        final Evidence withdrawn = new Evidence();
        Fill fill;
        int ownOrders;
        long ownLots;
        int opposedOrders;
        long withdrawnLots;
        boolean isLayered;
        boolean isModest;

        Cycle clear() {
            prices.clear();
            withdrawn.clear();
            opposedOrders = 0;
            withdrawnLots = 0;
            isLayered = false;
            isModest = false;
            return this;
        }

        @Override
        public void transfer(StateTransfer state) {
            state.all(prices, state::plain);
            state.into(withdrawn);
            fill = Fill.transfer(state, fill);
            ownOrders = state.of(ownOrders);
            ownLots = state.of(ownLots);
            opposedOrders = state.of(opposedOrders);
            withdrawnLots = state.of(withdrawnLots);
            isLayered = state.of(isLayered);
            isModest = state.of(isModest);
        }
    }

    private final Watch watch;
    private final boolean acrossProduct;
    private final Long2ObjectHashMap<Trader> traders = new Long2ObjectHashMap<>();

    /** @param acrossProduct looks for orders in one future that serve a fill in another of the product */
    Layering(Watch watch, boolean acrossProduct) {
        this.watch = watch;
        this.acrossProduct = acrossProduct;
    }

    private Trader trader(int groupId, Book book) {
        int subject = acrossProduct && book.isOutright() ? -book.product.productId() : book.id();
        return traders.computeIfAbsent(Watch.key(groupId, subject), _ -> new Trader());
    }

    @Override
    public void rested(Order order) {
        count(order, 1);
    }

    @Override
    public void left(Order order) {
        count(order, -1);
    }

    private void count(Order order, int sign) {
        Trader trader = trader(order.groupId, order.book);
        trader.restingOrders[order.side.ordinal()] += sign;
        trader.shownLots[order.side.ordinal()] += sign * order.firstShownLots;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        filled(buy);
        filled(sell);
    }

    private void filled(Fill fill) {
        if (fill.order() == null) {
            return;
        }
        Trader trader = trader(fill.groupId(), fill.book());
        int side = fill.side().ordinal();
        Cycle cycle = trader.cycles[side];
        if (cycle == null || cycle.fill.orderId() != fill.orderId() || cycle.isLayered || cycle.isModest) {
            cycle = cycle == null ? new Cycle() : cycle.clear();
            cycle.ownOrders = trader.restingOrders[side] + (fill.order().resting ? 0 : 1);
            cycle.ownLots = trader.shownLots[side] + (fill.order().resting ? 0 : fill.order().quantityLots);
            trader.cycles[side] = cycle;
            trader.filledOrders++;
            trader.fills.addFirst(fill);
            if (trader.fills.size() > KEPT_FILLS) {
                trader.fills.removeLast();
            }
        }
        cycle.fill = fill;
        cycle.opposedOrders = Math.max(
                cycle.opposedOrders, trader.restingOrders[fill.side().opposite().ordinal()]);
    }

    @Override
    public void cancelled(Order order, CancelReason reason) {
        Trader trader = trader(order.groupId, order.book);
        Cycle cycle = trader.cycles[order.side.opposite().ordinal()];
        if (order.resting
                && Watch.isVoluntary(reason)
                && cycle != null
                && order.restedNs <= cycle.fill.timeNs()
                && acrossProduct == (cycle.fill.book() != order.book)
                && watch.isRecent(cycle.fill.timeNs(), Threshold.SPOOF_CANCEL_SECONDS)
                && watch.isRecent(order.restedNs, Threshold.SPOOF_LIFE_SECONDS)
                && !Watch.isBackedByPosition(order)) {
            cycle.withdrawn.add(order.id).count++;
            cycle.withdrawnLots += order.shownLots;
            cycle.prices.add(order.priceTicks);
            judge(trader, cycle, order);
        }
    }

    private void judge(Trader trader, Cycle cycle, Order order) {
        // A maker whose one side was swept had these orders too while the withdrawn one rested.
        Side side = cycle.fill.side();
        int ownOrders = cycle.ownOrders;
        long ownLots = cycle.ownLots;
        for (Fill earlier : trader.fills) {
            if (earlier.side() == side
                    && earlier.orderId() != cycle.fill.orderId()
                    && earlier.timeNs() >= order.restedNs
                    && !earlier.aggressor()) {
                ownOrders++;
                ownLots += earlier.order().firstShownLots;
            }
        }
        int layers = Math.min(cycle.withdrawn.count, cycle.opposedOrders);
        boolean isLarger = cycle.withdrawnLots >= MODEST_SIZE_RATIO * ownLots;
        if (layers >= watch.get(Threshold.LAYER_ORDERS) && layers >= ORDER_RATIO * ownOrders) {
            trader.layeredCycles += cycle.isLayered ? 0 : 1;
            cycle.isLayered = true;
            boolean isBlatant =
                    !acrossProduct && isLarger && layers >= BLATANT_ORDERS && cycle.prices.size() >= BLATANT_LEVELS;
            if (trader.layeredCycles >= LAYERED_SHARE * trader.filledOrders
                    && (isBlatant || trader.layeredCycles >= watch.get(Threshold.SPOOF_CYCLES))) {
                raise("layering", trader.layeredCycles, trader, cycle, order);
            }
        } else if (isLarger
                && !cycle.isModest
                && (cycle.fill.aggressor() || order.restedNs > cycle.fill.order().enteredNs)) {
            cycle.isModest = true;
            if (++trader.modestCycles >= watch.get(Threshold.SPOOF_MODEST_CYCLES)
                    && trader.modestCycles >= MODEST_SHARE * trader.filledOrders) {
                raise(cycle.prices.size() > 1 ? "layering" : "spoofing", trader.modestCycles, trader, cycle, order);
            }
        }
    }

    private void raise(String rule, int cycles, Trader trader, Cycle cycle, Order order) {
        watch.raise(
                rule,
                order.groupId,
                order.book,
                cycle.withdrawn.add(cycle.fill.orderId()).orderIds,
                "After a fill in %s, withdrew %d order(s) of %d lots on %d level(s) of the other side, against %d lots of its own."
                        + " It did so after %d of the day's %d filled orders.",
                cycle.fill.book().spec.symbol(),
                cycle.withdrawn.count,
                cycle.withdrawnLots,
                cycle.prices.size(),
                cycle.ownLots,
                cycles,
                trader.filledOrders);
    }

    @Override
    public void transfer(StateTransfer state) {
        state.objects(traders, Trader::new);
    }
}
