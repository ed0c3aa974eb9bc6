package org.calx.core.margin;

import org.calx.model.Side;

/** Sees a working order of a quote group: what margin needs of it. */
@FunctionalInterface
public interface QuoteVisitor {

    /** An order, as of {@link OrderVisitor}. @param group the account's number of its group */
    void quote(int accountId, int group, Side side, long priceTicks, long remainingLots);
}
