package org.calx.core.trading;

import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Fixings;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Products;
import org.calx.core.risk.PreTradeRisk;
import org.calx.model.VenueLimits;

/** What trading works with: the orders, what is listed, who takes part, the decisions of risk and clearing, and who is told. */
public record TradingTables(
        VenueLimits limits,
        Markets markets,
        Products products,
        Instruments instruments,
        Accounts accounts,
        Fixings fixings,
        OrderTable orders,
        Clearing clearing,
        PreTradeRisk risk,
        ExchangeEvents events) {

    /** The market that the instrument follows. */
    public int marketOf(int instrumentId) {
        return instruments.row(instrumentId).marketId();
    }
}
