package org.calx.maker;

import org.calx.model.Side;

/** Where a maker's decisions go: one venue. Nothing here waits for an answer. */
public interface OrderPort {

    /** Changes the quotes as was decided. */
    void quote(QuoteChanges changes);

    /** Takes what there is up to a limit. */
    void take(Decision.Take decision);

    /** Whether a command about this side waits for its answer, or was refused a moment ago. */
    boolean isBusy(int instrumentId, Side side);
}
