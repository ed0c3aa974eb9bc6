package org.calx.acceptance.simulator.model;

import java.util.Map;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.FeeTier;
import org.calx.model.MakerDuty;
import org.calx.model.ProductParameters;
import org.calx.model.RejectReason;

/** What fills cost by tier, and what makers owe, as {@code docs/rulebook/fees.md} has it. */
final class ModelFees {
    private final ModelState state;

    ModelFees(ModelState state) {
        this.state = state;
    }

    RejectReason set(FeeTier fees) {
        ModelProduct product = state.products.get(fees.productId());
        FeeTier before = product.feeTiers.put(fees.tier(), fees);
        if (fees.takerFeeMicrosPerLot() >= 0 && isCovered(product, product.parameters)) {
            state.say(new ExchangeEvent.FeeTierSet(fees));
            return RejectReason.NONE;
        }
        if (before == null) {
            product.feeTiers.remove(fees.tier());
        } else {
            product.feeTiers.put(fees.tier(), before);
        }
        return RejectReason.INVALID_PARAMETER;
    }

    /** Whether whoever takes pays at least what whoever makes may get. */
    static boolean isCovered(ModelProduct product, ProductParameters parameters) {
        long maker = product.feeTiers.values().stream()
                .mapToLong(FeeTier::makerFeeMicrosPerLot)
                .reduce(parameters.makerFeeMicrosPerLot(), Math::min);
        long taker = product.feeTiers.values().stream()
                .mapToLong(FeeTier::takerFeeMicrosPerLot)
                .reduce(parameters.takerFeeMicrosPerLot(), Math::min);
        return maker + taker >= 0;
    }

    RejectReason setTier(int accountId, int productId, int tier) {
        if (!state.accounts.containsKey(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (tier < 0 || tier > FeeTier.MAX_TIER) {
            return RejectReason.INVALID_PARAMETER;
        }
        state.accounts.get(accountId).feeTiers.put(productId, tier);
        state.say(new ExchangeEvent.AccountFeeTierSet(accountId, productId, tier));
        return RejectReason.NONE;
    }

    /** The simulated ones are all in futures. */
    RejectReason set(MakerDuty duty) {
        if (duty.minimumLots() < 1) {
            return RejectReason.INVALID_PARAMETER;
        }
        Map<Integer, MakerDuty> own = state.accounts.get(duty.accountId()).duties;
        if (duty.months() == 0) {
            own.remove(duty.productId());
        } else {
            own.put(duty.productId(), duty);
        }
        state.say(new ExchangeEvent.MakerDutySet(duty));
        return RejectReason.NONE;
    }

    /** What an order pays for lots that it trades in an instrument: its own, or a leg of it. */
    static long takerMicros(ModelState state, ModelOrder order, ModelInstrument instrument, long lots) {
        ModelProduct product = instrument.product;
        FeeTier own = find(state, order, product);
        long fee = product.parameters.takerFeeMicrosPerLot();
        return lots * (own == null ? fee : Math.min(fee, own.takerFeeMicrosPerLot()));
    }

    static long makerMicros(ModelState state, ModelOrder order, ModelInstrument instrument, long lots) {
        ModelProduct product = instrument.product;
        FeeTier own = find(state, order, product);
        long fee = product.parameters.makerFeeMicrosPerLot();
        return lots * (own == null ? fee : Math.min(fee, own.makerFeeMicrosPerLot()));
    }

    private static FeeTier find(ModelState state, ModelOrder order, ModelProduct product) {
        return product.feeTiers.get(
                state.accounts.get(order.accountId).feeTiers.getOrDefault(product.spec.productId(), 0));
    }
}
