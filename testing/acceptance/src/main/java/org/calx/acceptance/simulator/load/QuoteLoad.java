package org.calx.acceptance.simulator.load;

import java.util.ArrayList;
import java.util.List;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.client.OrderRequest;
import org.calx.model.MassQuote;
import org.calx.model.OrderType;
import org.calx.model.Quote;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.TimeInForce;

/** Traders who protect some of their orders in groups, with limits that are soon reached. */
final class QuoteLoad {
    private static final int GROUPS = 3;
    private static final int NO_INSTRUMENT = 999;
    private static final long MS_NS = 1_000_000;

    private final Calendar calendar;
    private final Chance chance;

    QuoteLoad(Calendar calendar, Chance chance) {
        this.calendar = calendar;
        this.chance = chance;
    }

    /** Quotes in a group, or sets or resets one. */
    Request next(int accountId) {
        // Most are of one group, which so has more than it may trade.
        int group = chance.perMille(600) ? 1 : chance.between(1, GROUPS + 1);
        if (chance.perMille(600)) {
            return new Request.Quote(
                    new MassQuote(accountId, Math.min(group, GROUPS), 0, chance.perMille(300), quotes()));
        }
        return chance.perMille(400) ? new Request.ResetQuoteGroup(accountId, group) : set(accountId, group);
    }

    /** Where the venue can, a window of an even number of milliseconds has a limit on vega that one lot of an option or two reach. */
    private Request set(int accountId, int group) {
        QuoteGroupLimits limits = limits();
        long windowMs = limits.windowNs() / MS_NS;
        boolean hasVega = calendar.hasMembers() && windowMs % 2 == 0;
        return new Request.SetQuoteGroup(accountId, limits, hasVega ? windowMs * 500 : 0, "group " + group);
    }

    private List<Quote> quotes() {
        List<Quote> quotes = new ArrayList<>();
        // As many lots everywhere are more than a group may trade: they have a cap.
        long same = chance.perMille(600) ? chance.between(1, 3) : 0;
        for (int instrumentId : calendar.tradable()) {
            long center = calendar.centerTicks(instrumentId) + chance.between(-3, 3);
            quotes.add(new Quote(
                    chance.perMille(10) ? NO_INSTRUMENT : instrumentId,
                    center - chance.between(0, 4),
                    same == 0 ? lots() : same,
                    center + chance.between(0, 4),
                    same == 0 ? lots() : same));
        }
        return quotes;
    }

    private long lots() {
        return chance.perMille(150) ? chance.of(0L, -1L, Quote.UNCHANGED) : chance.between(1, 9);
    }

    private QuoteGroupLimits limits() {
        return chance.perMille(100)
                ? QuoteGroupLimits.NONE
                : new QuoteGroupLimits(
                        chance.between(10, 20_000) * MS_NS,
                        chance.between(0, 3_000) * MS_NS,
                        chance.perMille(500) ? chance.between(3, 6) : chance.between(0, 12),
                        chance.between(0, 8) * 10_000L,
                        chance.between(0, 4),
                        chance.perMille(300) ? chance.between(5, 30) : 0);
    }

    /** Many small orders are more than a group may trade. */
    private OrderRequest small(OrderRequest order) {
        return new OrderRequest(
                        order.accountId(),
                        order.instrumentId(),
                        order.side(),
                        order.type(),
                        order.timeInForce(),
                        order.postOnly(),
                        order.priceTicks(),
                        Math.min(order.quantityLots(), 3),
                        order.clientOrderId(),
                        order.label())
                .with(order.terms());
    }

    /** The same order in a group, if it can be. */
    OrderRequest grouped(OrderRequest order) {
        boolean mayRest =
                order.timeInForce() == TimeInForce.GOOD_TIL_CANCELLED || order.timeInForce() == TimeInForce.DAY;
        boolean isPlain = order.linkedOrderId() == 0 && order.triggerTicks() == OrderRequest.NO_TRIGGER;
        return order.type() == OrderType.LIMIT && mayRest && isPlain || chance.perMille(5)
                ? small(order).with(order.terms().withQuoteGroup(chance.perMille(700) ? 1 : chance.between(1, GROUPS)))
                : order;
    }
}
