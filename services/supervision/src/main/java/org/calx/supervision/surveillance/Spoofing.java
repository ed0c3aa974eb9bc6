package org.calx.supervision.surveillance;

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
 * Spoofing and layering: a group shows much more on one side than on the other, trades on the small side, and withdraws the
 * large one. Sizes are those shown, so an iceberg counts with its tip. Also large orders that are flashed without any fill.
 */
final class Spoofing implements Conduct, Stateful {
    private static final int DEPTH_LEVELS = 10;
    private static final int BLATANT_RATIO = 10;
    private static final int AWAY_TICKS = 10;
    private static final int FLASH_MIN_LOTS = 50;

    /** One side of a group in an instrument or a product. */
    private static final class Stance implements Stateful {
        final Evidence cycles = new Evidence();
        final Evidence flashes = new Evidence();
        long shownLots;
        boolean layered;
        Cycle cycle;

        @Override
        public void transfer(StateTransfer state) {
            state.into(cycles);
            state.into(flashes);
            shownLots = state.of(shownLots);
            layered = state.of(layered);
            cycle = state.of(cycle, Cycle::new);
        }
    }

    /** A genuine fill, and what was withdrawn from the other side after it. */
    private static final class Cycle implements Stateful {
        final Set<Long> prices = new HashSet<>();
        Fill fill;
        long genuineLots;
        long withdrawnLots;
        boolean counted;

        Cycle clear() {
            prices.clear();
            withdrawnLots = 0;
            counted = false;
            return this;
        }

        @Override
        public void transfer(StateTransfer state) {
            state.all(prices, state::plain);
            fill = Fill.transfer(state, fill);
            genuineLots = state.of(genuineLots);
            withdrawnLots = state.of(withdrawnLots);
            counted = state.of(counted);
        }
    }

    private final Watch watch;
    private final boolean acrossProduct;
    private final Long2ObjectHashMap<Stance[]> stances = new Long2ObjectHashMap<>();

    /** @param acrossProduct looks for orders in one future that serve a fill in another of the product */
    Spoofing(Watch watch, boolean acrossProduct) {
        this.watch = watch;
        this.acrossProduct = acrossProduct;
    }

    private Stance stance(int groupId, Book book, Side side) {
        int subject = acrossProduct && book.isOutright() ? -book.product.productId() : book.id();
        return stances.computeIfAbsent(Watch.key(groupId, subject), key -> new Stance[] {new Stance(), new Stance()})[
                side.ordinal()];
    }

    @Override
    public void rested(Order order) {
        stance(order.groupId, order.book, order.side).shownLots += order.firstShownLots;
    }

    @Override
    public void left(Order order) {
        stance(order.groupId, order.book, order.side).shownLots -= order.firstShownLots;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        filled(buy);
        filled(sell);
    }

    private void filled(Fill fill) {
        if (fill.order() != null) {
            Stance own = stance(fill.groupId(), fill.book(), fill.side());
            own.cycle = own.cycle == null ? new Cycle() : own.cycle.clear();
            own.cycle.fill = fill;
            own.cycle.genuineLots = Math.max(1, own.shownLots + (fill.order().resting ? 0 : fill.order().quantityLots));
        }
    }

    @Override
    public void amended(Order order, long priceTicks, long remainingLots) {
        boolean away = (order.priceTicks - priceTicks) * order.side.sign()
                >= (long) AWAY_TICKS * watch.market.baseTicks(order.book);
        if (order.resting && (away || remainingLots * BLATANT_RATIO <= order.shownLots)) {
            withdrawn(order);
        }
    }

    @Override
    public void cancelled(Order order, CancelReason reason) {
        if (order.resting && Watch.isVoluntary(reason)) {
            withdrawn(order);
        }
    }

    private void withdrawn(Order order) {
        Stance opposite = stance(order.groupId, order.book, order.side.opposite());
        Cycle cycle = opposite.cycle;
        if (cycle != null
                && watch.isRecent(cycle.fill.timeNs(), Threshold.SPOOF_CANCEL_SECONDS)
                && order.restedNs <= cycle.fill.timeNs()
                && acrossProduct == (cycle.fill.book() != order.book)) {
            if (watch.isRecent(order.restedNs, Threshold.SPOOF_LIFE_SECONDS) && !Watch.isBackedByPosition(order)) {
                afterFill(order, cycle, stance(order.groupId, order.book, Side.BUY));
            }
        } else if (!acrossProduct
                && order.shownLots >= FLASH_MIN_LOTS
                && order.remainingLots == order.quantityLots
                && order.shownLots >= watch.get(Threshold.SPOOF_SIZE_RATIO) * opposite.shownLots
                && watch.market.nowNs() - order.restedNs <= Watch.SECOND_NS) {
            flashed(order, opposite.flashes);
        }
    }

    /** @param tally counts the cycles of both sides, which a spoofer alternates */
    private void afterFill(Order order, Cycle cycle, Stance tally) {
        Evidence evidence = tally.cycles;
        cycle.withdrawnLots += order.shownLots;
        cycle.prices.add(order.priceTicks);
        double ratio = (double) cycle.withdrawnLots / cycle.genuineLots;
        evidence.add(cycle.fill.orderId()).add(order.id);
        if (ratio < watch.get(Threshold.SPOOF_SIZE_RATIO)) {
            return;
        }
        double share = (double) cycle.withdrawnLots / (cycle.withdrawnLots + othersDepth(order));
        if (share < watch.get(Threshold.SPOOF_DEPTH_SHARE)) {
            return;
        }
        evidence.count += cycle.counted ? 0 : 1;
        cycle.counted = true;
        tally.layered |= cycle.prices.size() > 1;
        boolean blatant = !acrossProduct && cycle.prices.size() > 2 && ratio >= BLATANT_RATIO;
        if (blatant || evidence.count >= watch.get(Threshold.SPOOF_CYCLES)) {
            watch.raise(
                    tally.layered ? "layering" : "spoofing",
                    order.groupId,
                    order.book,
                    evidence.orderIds,
                    "After a fill in %s, withdrew %d lots on %d level(s) of the other side: %.1f times its own side and %.0f%% of"
                            + " the depth. Cycle %d of the day.",
                    cycle.fill.book().spec.symbol(),
                    cycle.withdrawnLots,
                    cycle.prices.size(),
                    ratio,
                    100 * share,
                    evidence.count);
        }
    }

    private void flashed(Order order, Evidence evidence) {
        long others = othersDepth(order);
        if (others > 0
                && order.shownLots >= watch.get(Threshold.FLASH_DEPTH_RATIO) * others
                && ++evidence.add(order.id).count >= watch.get(Threshold.FLASH_ORDERS)) {
            watch.raise(
                    "flashing",
                    order.groupId,
                    order.book,
                    evidence.orderIds,
                    "Showed %d lots against %d of all others for under a second, %d times.",
                    order.shownLots,
                    others,
                    evidence.count);
        }
    }

    private static long othersDepth(Order order) {
        return order.book.depth(order.side, DEPTH_LEVELS, other -> other.groupId != order.groupId);
    }

    @Override
    public void transfer(StateTransfer state) {
        state.all(stances, sides -> {
            Stance[] both = sides == null ? new Stance[] {new Stance(), new Stance()} : sides;
            state.into(both[0]);
            state.into(both[1]);
            return both;
        });
    }
}
