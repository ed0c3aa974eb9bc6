package org.calx.gateway.rpc;

import java.util.function.Predicate;
import org.calx.gateway.channel.InstrumentFilter;
import org.calx.model.InstrumentKind;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;

/** The parameters {@code currency}, {@code kind} and {@code instrument_name} as a choice of instruments. */
final class Selection {
    private Selection() {}

    /** What {@code currency} and {@code kind} select; without them everything. */
    static Predicate<InstrumentView> byCurrencyAndKind(Params params) {
        String currency = params.optionalText("currency").orElse("any");
        String kind = params.optionalText("kind").orElse("any");
        return InstrumentFilter.byKind(kind)
                .orElseThrow(() -> RpcException.invalid("kind", "there is no kind " + kind))
                .and(InstrumentFilter.byCurrency(currency));
    }

    /** The one instrument of {@code instrument_name}. */
    static Predicate<InstrumentView> byName(Params params, Listings listings) {
        InstrumentView wanted = params.instrument(listings);
        return instrument -> instrument == wanted;
    }

    /** The same for lists of instruments. Deribit's clients would take a payoff for a perpetual, so they get one only by its kind. */
    static Predicate<InstrumentView> listed(Params params) {
        boolean wantsPayoffs = params.optionalText("kind").orElse("").equals(InstrumentKind.PAYOFF.word());
        return byCurrencyAndKind(params).and(instrument -> wantsPayoffs || instrument.spec.payoff() == null);
    }
}
