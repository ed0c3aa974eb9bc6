package org.calx.acceptance.simulator.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.ClearingOrder.RemoveInstrument;
import org.calx.model.InstrumentSpec;
import org.calx.model.VenueLimits;

/** Hands out instrument ids, those of removed instruments first, and raises the limits while the market trades. */
final class CapacityLoad {
    private final List<InstrumentSpec> expired = new ArrayList<>();
    private final Deque<Integer> freeIds = new ArrayDeque<>();
    private int highestId;
    private int raises;

    int nextId() {
        return freeIds.isEmpty() ? ++highestId : freeIds.pop();
    }

    void noteExpired(InstrumentSpec spec) {
        expired.add(spec);
    }

    /** Dependents first, but in one round: some futures are still in use, and are tried again on the next date. */
    List<Request> removals() {
        return expired.stream()
                .sorted((a, b) -> Boolean.compare(a.referencedIds().length == 0, b.referencedIds().length == 0))
                .<Request>map(spec -> new Request.OfHouse(new RemoveInstrument(spec.instrumentId())))
                .toList();
    }

    void noteRemoved(int instrumentId) {
        if (expired.removeIf(spec -> spec.instrumentId() == instrumentId)) {
            freeIds.push(instrumentId);
        }
    }

    Request raise() {
        VenueLimits first = Calendar.limits();
        raises++;
        return new Request.OfHouse(new RaiseLimits(
                first.maxAccounts() + raises,
                first.maxInstruments() + 7 * raises,
                first.maxOrders() + raises,
                first.maxOrdersPerAccount(),
                first.maxFillsPerCommand()));
    }
}
