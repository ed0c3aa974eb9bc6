package org.calx.broker.core;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Parameters;

/** When: how many of an order's lots are due by now. Running totals are rounded, so slices add up exactly. */
final class Schedule {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private Schedule() {}

    static long targetLots(State state, Parent parent) {
        Parameters parameters = parent.parameters;
        int slices = parameters.slices();
        return switch (parent.strategy.when()) {
            case NOW, THEN_SWEEP, AVAILABLE -> parent.lots;
            case EVEN -> Amounts.ceil(parent.lots, slice(state, parent), slices);
            case VOLUME_CURVE -> byVolume(parent, slice(state, parent));
            case IMPACT -> Math.round(parent.lots * (1 - parameters.impact().shareLeft(slice(state, parent), slices)));
            case VOLUME_SHARE -> {
                // Lots in flight may already be in the public volume, so they count as the order's own.
                long others = parent.market.volumeLots
                        - parent.arrival.volumeLots()
                        - parent.filledLots
                        - parent.committedLots();
                long allowed = Amounts.floor(
                        Math.max(0, others), parameters.ratePpm(), Amounts.MILLION - parameters.ratePpm());
                yield Math.min(parent.lots, allowed);
            }
        };
    }

    /** The running slice, from 1. */
    private static int slice(State state, Parent parent) {
        int slices = parent.parameters.slices();
        long durationNs = parent.parameters.durationNs();
        int slice =
                (int) Math.min(slices, 1 + Amounts.floor(state.nowNs - parent.arrival.timeNs(), slices, durationNs));
        state.wakeAt(parent.arrival.timeNs() + Amounts.ceil(durationNs, slice, slices));
        return slice;
    }

    private static long byVolume(Parent parent, int slice) {
        List<Long> curve = parent.market.product.volumeCurve();
        long startNs = parent.arrival.timeNs() % DAY_NS;
        long durationNs = parent.parameters.durationNs();
        double before = volumeUntil(curve, startNs);
        double done = volumeUntil(curve, startNs + Amounts.floor(durationNs, slice, parent.parameters.slices()));
        return Math.round(parent.lots * ((done - before) / (volumeUntil(curve, startNs + durationNs) - before)));
    }

    private static double volumeUntil(List<Long> curve, long timeNs) {
        double parts = (double) timeNs * curve.size() / DAY_NS;
        double sum = 0;
        for (int part = 0; part < parts; part++) {
            sum += curve.get(part % curve.size()) * Math.min(1, parts - part);
        }
        return sum;
    }
}
