package org.calx.core.margin;

import org.calx.model.Side;

/** Sees a working order of an account that is in a quote group: what margin needs of it. */
@FunctionalInterface
public interface OwnQuoteVisitor {

    /** An order, as of {@link QuoteVisitor}. */
    void quote(int instrumentId, int group, Side side, long priceTicks, long remainingLots);
}
