package org.calx.supervision.surveillance;

import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.model.Side;
import org.calx.supervision.market.Conduct;
import org.calx.supervision.market.Fill;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/**
 * A group builds a position and unloads it at a profit, after pushing the price itself or into a burst of others' buying. The
 * mirror image, with a short position, counts too.
 */
final class PumpAndDump implements Conduct, Stateful {
    private static final int MIN_PUSHES = 3;
    private static final int MIN_TICKS = 5;

    /** A position built since the group was last flat or turned. */
    private static final class Run implements Stateful {
        final Evidence pushes = new Evidence();
        Side side;
        long lots;
        long costTicks;
        long unloadedLots;
        long proceedsTicks;
        long pushedTicks;
        long lastPushOrderId;
        long pushedNs;
        long builtNs;

        Run clear() {
            pushes.clear();
            lots = 0;
            costTicks = 0;
            unloadedLots = 0;
            proceedsTicks = 0;
            pushedTicks = 0;
            lastPushOrderId = 0;
            pushedNs = 0;
            builtNs = 0;
            return this;
        }

        @Override
        public void transfer(StateTransfer state) {
            state.into(pushes);
            side = state.of(Side.class, side);
            lots = state.of(lots);
            costTicks = state.of(costTicks);
            unloadedLots = state.of(unloadedLots);
            proceedsTicks = state.of(proceedsTicks);
            pushedTicks = state.of(pushedTicks);
            lastPushOrderId = state.of(lastPushOrderId);
            pushedNs = state.of(pushedNs);
            builtNs = state.of(builtNs);
        }
    }

    private static final class Bar implements Stateful {
        final PumpSignal signal = new PumpSignal();
        long startNs;
        long openTicks;
        long sweeps;
        long orderId;
        int orderFills;
        double rise;
        long burstStartNs;

        @Override
        public void transfer(StateTransfer state) {
            state.into(signal);
            startNs = state.of(startNs);
            openTicks = state.of(openTicks);
            sweeps = state.of(sweeps);
            orderId = state.of(orderId);
            orderFills = state.of(orderFills);
            rise = state.of(rise);
            burstStartNs = state.of(burstStartNs);
        }
    }

    private final Watch watch;
    private final Long2ObjectHashMap<Run> runs = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<Bar> bars = new Int2ObjectHashMap<>();

    PumpAndDump(Watch watch) {
        this.watch = watch;
    }

    @Override
    public void traded(Fill buy, Fill sell, boolean onBook) {
        if (onBook && buy.book().isOutright()) {
            Bar bar = bars.computeIfAbsent(buy.book().id(), id -> new Bar());
            extend(bar, buy);
            filled(buy, bar);
            filled(sell, bar);
        }
    }

    private static void extend(Bar bar, Fill buy) {
        if (buy.timeNs() - bar.startNs >= PumpSignal.BAR_SECONDS * Watch.SECOND_NS) {
            bar.signal.onBar(bar.startNs / Watch.SECOND_NS, bar.sweeps, bar.rise);
            bar.startNs = buy.timeNs();
            bar.openTicks = Math.max(1, buy.priceTicks() - buy.movedTicks());
            bar.sweeps = 0;
            bar.rise = 0;
        }
        bar.orderFills = buy.aggressor() && buy.orderId() == bar.orderId ? bar.orderFills + 1 : 1;
        bar.orderId = buy.orderId();
        bar.sweeps += bar.orderFills == 2 ? 1 : 0;
        bar.rise = Math.max(bar.rise, (double) buy.priceTicks() / bar.openTicks - 1);
        if (bar.signal.isBurst(bar.sweeps, bar.rise)) {
            bar.burstStartNs = bar.startNs;
        }
    }

    private void filled(Fill fill, Bar bar) {
        long key = Watch.key(fill.groupId(), fill.book().id());
        Run run = runs.get(key);
        if (run == null || run.unloadedLots >= run.lots) {
            run = run == null ? new Run() : run.clear();
            run.side = fill.side();
            runs.put(key, run);
        }
        if (fill.side() == run.side) {
            build(run, fill);
        } else {
            run.unloadedLots += fill.lots();
            run.proceedsTicks += fill.lots() * fill.priceTicks();
            if (2 * run.unloadedLots >= run.lots) {
                unloaded(run, fill, bar);
            }
        }
    }

    private void build(Run run, Fill fill) {
        run.lots += fill.lots();
        run.costTicks += fill.lots() * fill.priceTicks();
        run.builtNs = fill.timeNs();
        long pushed = fill.movedTicks() * run.side.sign();
        if (fill.aggressor() && pushed > 0) {
            run.pushedTicks = pushed + (watch.isRecent(run.pushedNs, Threshold.PUMP_SECONDS) ? run.pushedTicks : 0);
            run.pushedNs = fill.timeNs();
            run.pushes.count += fill.orderId() == run.lastPushOrderId ? 0 : 1;
            run.lastPushOrderId = fill.orderId();
            run.pushes.add(fill.orderId());
        }
    }

    private void unloaded(Run run, Fill fill, Bar bar) {
        double cost = (double) run.costTicks / run.lots;
        double gain = ((double) run.proceedsTicks / run.unloadedLots - cost) * run.side.sign();
        double move = Math.max(
                MIN_TICKS * watch.market.baseTicks(fill.book()), watch.get(Threshold.PUMP_MOVE) * Math.abs(cost));
        boolean pushed = run.pushes.count >= MIN_PUSHES
                && run.pushedTicks >= move
                && gain >= move / 2
                && watch.isRecent(run.pushedNs, Threshold.PUMP_SECONDS);
        boolean intoBurst = run.side == Side.BUY
                && run.builtNs < bar.burstStartNs
                && gain >= move
                && watch.isRecent(bar.burstStartNs, Threshold.PUMP_SECONDS);
        if (pushed || intoBurst) {
            watch.raise(
                    "pump_and_dump",
                    fill.groupId(),
                    fill.book(),
                    run.pushes.add(fill.orderId()).orderIds,
                    "Built %d lots and unloaded %d at %.1f ticks' profit, %s.",
                    run.lots,
                    run.unloadedLots,
                    gain,
                    pushed
                            ? "after moving the price " + run.pushedTicks + " ticks itself"
                            : "into a burst of sweeping buys");
        }
    }

    @Override
    public void transfer(StateTransfer state) {
        state.objects(runs, Run::new);
        state.objects(bars, Bar::new);
    }
}
