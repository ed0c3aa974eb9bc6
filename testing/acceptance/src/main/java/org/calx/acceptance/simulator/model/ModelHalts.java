package org.calx.acceptance.simulator.model;

import java.util.List;
import org.calx.acceptance.simulator.load.Request;
import org.calx.model.HaltSubject;
import org.calx.model.RejectReason;

/** Halts of products and instruments, and what every interruption of a single instrument does to its funding and its stops. */
final class ModelHalts {
    private final ModelState state;
    private final ModelStops stops;
    private final ModelFunding funding;

    ModelHalts(ModelState state, ModelStops stops, ModelFunding funding) {
        this.state = state;
        this.stops = stops;
        this.funding = funding;
    }

    RejectReason set(Request.SetHalt request, ModelAuctions auctions, ModelMatching matching) {
        boolean isProduct = request.subject() == HaltSubject.PRODUCT;
        ModelProduct product = state.products.get(request.id());
        ModelInstrument alone = state.instruments.get(request.id());
        if (isProduct ? product == null : alone == null) {
            return isProduct ? RejectReason.UNKNOWN_PRODUCT : RejectReason.UNKNOWN_INSTRUMENT;
        }
        auctions.complete(matching);
        boolean wasHalted = isProduct ? product.isHalted : alone.isHaltedAlone;
        List<ModelInstrument> concerned = state.instruments.values().stream()
                .filter(instrument -> isProduct ? instrument.product == product : instrument == alone)
                .toList();
        concerned.forEach(this::willChange);
        if (isProduct) {
            product.isHalted = request.halted();
        } else {
            alone.isHaltedAlone = request.halted();
        }
        if (wasHalted && !request.halted()) {
            concerned.forEach(this::hasEnded);
        }
        return RejectReason.NONE;
    }

    /** A halt or a call of the instrument is about to begin or end. */
    void willChange(ModelInstrument instrument) {
        if (state.isOpenVenue) {
            funding.hold(instrument);
        }
    }

    /** One has ended: marks and fixings that came meanwhile count now. */
    void hasEnded(ModelInstrument instrument) {
        if (state.isOpenVenue && instrument.isTrading()) {
            stops.noteResumption(instrument);
        }
    }
}
