package org.calx.acceptance.simulator.model;

import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.MarginCallStatus;
import org.calx.model.RejectReason;

/**
 * Margin calls. When the exchange looks at an account is not modelled, as its steps are not: whatever it tells must be true, and at the end
 * nobody is called who has what he must hold. All is settled in dollars.
 */
public final class ModelCalls {
    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMassCancels massCancels;
    private final Map<Integer, ExchangeEvent.MarginCallChanged> standing = new TreeMap<>();
    private long durationNs;

    /** The last call that cancelled orders. It is issued first, so its amount includes their margin. */
    private Shortfall beforeCancels;

    private record Shortfall(int accountId, long timeNs, long micros) {}

    ModelCalls(ModelState state, ModelMargin margin, ModelMassCancels massCancels) {
        this.state = state;
        this.margin = margin;
        this.massCancels = massCancels;
    }

    RejectReason set(Request.SetMarginCallTime request) {
        durationNs = request.durationNs();
        state.say(new ExchangeEvent.MarginCallTimeSet(durationNs));
        return RejectReason.NONE;
    }

    RejectReason call(Request.CallMargin request) {
        if (durationNs == 0) {
            return RejectReason.NO_CALL_TIME;
        }
        int accountId = request.accountId();
        if (accountId == 0) {
            return RejectReason.NONE;
        }
        if (margin.missingMicros(accountId) <= 0) {
            return RejectReason.MARGIN_COVERED;
        }
        if (state.callCancelsOpening && margin.standing().isInDefault(accountId)) {
            beforeCancels = new Shortfall(accountId, state.nowNs, margin.missingMicros(accountId));
            massCancels.cancelOpening(accountId);
        }
        return RejectReason.NONE;
    }

    /** Whether what is told of a call is true now, also if an image tells it again; it is remembered. */
    public boolean isTrue(ExchangeEvent.MarginCallChanged told) {
        ExchangeEvent.MarginCallChanged before = standing.get(told.accountId());
        if (told.equals(before)) {
            return true;
        }
        long missing = new Shortfall(told.accountId(), state.nowNs, told.amountMicros()).equals(beforeCancels)
                ? told.amountMicros()
                : margin.missingMicros(told.accountId());
        boolean isTrue =
                switch (told.status()) {
                    case ISSUED ->
                        told.amountMicros() == missing
                                && missing > 0
                                && (before == null
                                        ? told.issuedNs() == state.nowNs && told.dueNs() == state.nowNs + durationNs
                                        : isSameCall(before, told) && missing > before.amountMicros());
                    case MISSED -> isSameCall(before, told) && told.dueNs() <= state.nowNs;
                    case MET -> isSameCall(before, told) && missing <= 0;
                };
        if (told.status() == MarginCallStatus.MET) {
            standing.remove(told.accountId());
        } else {
            standing.put(told.accountId(), told);
        }
        return isTrue;
    }

    private static boolean isSameCall(ExchangeEvent.MarginCallChanged one, ExchangeEvent.MarginCallChanged other) {
        return one != null && one.issuedNs() == other.issuedNs() && one.dueNs() == other.dueNs();
    }

    /** Whether everybody who is called lacks something. */
    public boolean areDue() {
        return standing.keySet().stream().allMatch(accountId -> margin.missingMicros(accountId) > 0);
    }
}
