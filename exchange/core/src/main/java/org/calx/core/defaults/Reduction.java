package org.calx.core.defaults;

import org.calx.margin.WideMath;

/** How much of a position goes when its holder's equity no longer covers what he must hold. */
public final class Reduction {
    private Reduction() {}

    /**
     * Lots to close: the part of the position that equity does not cover, rounded up, so that as little goes as may suffice; all of it without
     * equity.
     *
     * @param positionLots above 0, whichever side it is on
     * @param equityMicros below the requirement
     * @param requirementMicros what the account must hold for everything
     */
    public static long lots(long positionLots, long equityMicros, long requirementMicros) {
        return equityMicros <= 0
                ? positionLots
                : positionLots - WideMath.multiplyDivideDown(positionLots, equityMicros, requirementMicros);
    }
}
