package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ErrorTrade;
import org.calx.operations.manual.TradeSearch;

/** The trades of the event stream, as operators would name them in a correction. */
public final class RecentTrades {
    private final List<ErrorTrade> trades = new ArrayList<>();
    private int businessDay;

    /** Takes the next event of the stream. */
    public void see(ExchangeEvent event, long timestampNs) {
        if (event instanceof ExchangeEvent.MarketPhaseChanged phase) {
            businessDay = phase.businessDay();
        }
        TradeSearch.tradeOf(event, businessDay, timestampNs).ifPresent(trades::add);
    }

    /** One of the last few, or of the last many, which may have been settled since; null before the first. */
    public ErrorTrade pick(Chance chance) {
        int among = Math.min(trades.size(), chance.perMille(500) ? 5 : 200);
        return among == 0 ? null : trades.get(trades.size() - 1 - chance.below(among));
    }
}
