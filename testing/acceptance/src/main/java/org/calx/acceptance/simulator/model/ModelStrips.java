package org.calx.acceptance.simulator.model;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/** Quarters and years, which turn into their parts as {@code docs/rulebook/settlement.md} has it. */
final class ModelStrips {
    private ModelStrips() {}

    /** The months of a quarter or the quarters of a year, null for one that is not listed; nothing of anything else. */
    static List<ModelInstrument> parts(ModelState state, InstrumentSpec spec) {
        int[] ids = spec.quarter() != null ? spec.quarter().monthIds() : new int[0];
        return Arrays.stream(spec.year() != null ? spec.year().quarterIds() : ids)
                .mapToObj(state.instruments::get)
                .toList();
    }

    static RejectReason checkListing(List<ModelInstrument> parts) {
        return parts.stream()
                .map(ModelMoves::check)
                .filter(reason -> reason != RejectReason.NONE)
                .findFirst()
                .orElse(RejectReason.NONE);
    }

    static RejectReason checkExpiry(List<ModelInstrument> parts) {
        boolean lacksArray = parts.stream().anyMatch(part -> part.riskArrayVersion == 0);
        return lacksArray ? RejectReason.NO_RISK_ARRAY : checkListing(parts);
    }

    /** What a lot of each part is worth together at their last settlement prices. */
    static long lotMicros(List<ModelInstrument> parts) {
        return parts.stream()
                .mapToLong(part -> part.valueMicros(1, part.settlementMicros))
                .sum();
    }

    /** An account has bought as many lots of each part as it had of the whole, at the price at which that ended. */
    static void hold(ModelState state, List<ModelInstrument> parts, int accountId, long lots, long priceMicros) {
        for (ModelInstrument part : lots == 0 ? List.<ModelInstrument>of() : parts) {
            ModelPosition position = part.position(accountId);
            position.trade(lots, part.valueMicros(lots, priceMicros));
            state.say(new ExchangeEvent.PositionChanged(
                    accountId, part.spec.instrumentId(), position.lots, position.openValueMicros));
        }
    }

    /** What may only reduce a position in a part is cut to the new one. */
    static void cut(List<ModelInstrument> parts, ModelMatching matching) {
        parts.forEach(part -> new TreeSet<>(part.positions.keySet()).forEach(id -> matching.cutAll(id, part)));
    }
}
