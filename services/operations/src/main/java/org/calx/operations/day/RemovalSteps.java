package org.calx.operations.day;

import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import org.calx.model.InstrumentKind;
import org.calx.model.ProtocolVersion;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/** The expired instruments that a market can remove. Options, spreads and strips go before the futures that they refer to. */
final class RemovalSteps {
    /** Calendar days for which an expired instrument stays, so that clients see its final settlement and drop its id. */
    static final int KEEP_DAYS = 7;

    private final VenueMirror venue;

    RemovalSteps(VenueMirror venue) {
        this.venue = venue;
    }

    List<DayStep> remove(MarketView market, Instant due) {
        int day = market.businessDay();
        List<InstrumentView> old = venue.listings().instruments().stream()
                .filter(each -> each.product.market == market && each.isExpired() && day - lastDay(each) > KEEP_DAYS)
                .toList();
        if (old.isEmpty() || venue.venue().protocolVersion() < ProtocolVersion.OPEN_VENUE.number()) {
            return List.of();
        }
        BitSet referenced = new BitSet();
        for (InstrumentView instrument : venue.listings().instruments()) {
            for (int id : instrument.spec.referencedIds()) {
                referenced.set(id);
            }
        }
        return old.stream()
                .map(instrument -> instrument.spec)
                .filter(spec -> !referenced.get(spec.instrumentId()))
                .map(spec -> new DayStep(
                        DayStep.Kind.REMOVE,
                        market.spec,
                        day,
                        spec.symbol(),
                        due,
                        client -> client.removeInstrument(spec.instrumentId())))
                .toList();
    }

    /** A month counts until it is over, or the calendar would list it again; a forward until its seller is paid. */
    private static int lastDay(InstrumentView instrument) {
        if (instrument.spec.kind() != InstrumentKind.MONTH_FUTURE) {
            return instrument.settledDay();
        }
        int paymentDays = instrument.deliveryTerms() == null
                ? 0
                : instrument.deliveryTerms().paymentDays();
        return Math.max(instrument.settledDay(), instrument.spec.lastFixingDay() + paymentDays);
    }
}
