package org.calx.acceptance.simulation;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.model.AuctionOnly;
import org.calx.model.OrderType;
import org.calx.model.SelfMatch;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.TriggerPrice;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;

/**
 * Orders close to one price, with a random subset of the features. Some seeds have one feature and others nearly all: a fault can hide
 * behind other orders' features as well as need them.
 */
final class RandomOrders {
    /** What an order can have. */
    enum Feature {
        LINKED,
        BRACKET,
        QUOTE_GROUP,
        REDUCE_ONLY,
        ICEBERG,
        SELF_TRADE_PREVENTION,
        STOP,
        AUCTION_ONLY,
        AT_ONCE
    }

    static final int CENTER_TICKS = 250;

    private final Chance chance;
    private final Set<Feature> enabled = EnumSet.noneOf(Feature.class);
    private final int perMille;
    private final int widthTicks;
    private final int maxLots;

    /** The features of the last order. */
    Set<Feature> features;

    RandomOrders(Chance chance) {
        this.chance = chance;
        int share = chance.of(200, 500, 900);
        for (Feature feature : Feature.values()) {
            if (chance.perMille(share)) {
                enabled.add(feature);
            }
        }
        perMille = chance.of(60, 250, 400);
        widthTicks = chance.of(1, 3, 6);
        maxLots = chance.of(3, 8, 30);
    }

    /** A price at which a future or a spread may trade. */
    long priceTicks(InstrumentView instrument) {
        return (instrument.legs().isEmpty() ? CENTER_TICKS : 0) + chance.between(-widthTicks, widthTicks);
    }

    OrderRequest next(AccountView account, InstrumentView instrument) {
        features = EnumSet.noneOf(Feature.class);
        Side side = chance.of(Side.BUY, Side.SELL);
        long positionLots = account.position(instrument).lots();
        long lots = chance.between(1, maxLots);
        OrderTerms terms = OrderTerms.NONE;
        if (positionLots != 0 && draw(Feature.REDUCE_ONLY)) {
            side = positionLots > 0 ? Side.SELL : Side.BUY;
            terms = terms.withReduceOnly(true);
        }
        long ticks = priceTicks(instrument);
        List<OrderView> others = account.openOrders().stream()
                .filter(order -> order.instrument == instrument)
                .toList();
        long linkedId = 0;
        if (features.isEmpty() && !others.isEmpty() && draw(Feature.LINKED)) {
            OrderView other = others.get(chance.below(others.size()));
            linkedId = other.orderId;
            side = other.side.opposite();
            ticks = other.priceTicks() + other.side.sign() * chance.between(1, 3);
        }
        if (!terms.reduceOnly() && instrument.legs().isEmpty() && draw(Feature.BRACKET)) {
            terms = terms.withProfitTicks(ticks + side.sign() * chance.between(1, 3))
                    .withLossTicks(ticks - side.sign() * chance.between(1, 4));
        }
        if (draw(Feature.SELF_TRADE_PREVENTION)) {
            terms = terms.withSelfMatch(chance.perMille(500) ? SelfMatch.DECREMENT : chance.of(SelfMatch.values()));
        }
        terms = linkedId == 0 ? placed(terms, instrument, lots) : terms;
        boolean isImmediate = features.contains(Feature.AT_ONCE) && terms.minimumLots() == 0;
        TimeInForce timeInForce = isImmediate ? TimeInForce.FILL_OR_KILL : TimeInForce.GOOD_TIL_CANCELLED;
        OrderType type =
                features.contains(Feature.AUCTION_ONLY) && chance.perMille(400) ? OrderType.MARKET : OrderType.LIMIT;
        return new OrderRequest(
                account.accountId,
                instrument.spec.instrumentId(),
                side,
                type,
                timeInForce,
                false,
                ticks,
                lots,
                "",
                "",
                0,
                linkedId,
                terms);
    }

    /** Adds those features that say where the order works, and exclude each other. */
    private OrderTerms placed(OrderTerms given, InstrumentView instrument, long lots) {
        if (draw(Feature.AT_ONCE)) {
            return chance.perMille(500) ? given : given.withMinimumLots(chance.between(1, (int) lots));
        }
        if (draw(Feature.AUCTION_ONLY)) {
            return given.withAuctionOnly(chance.of(AuctionOnly.NEXT, AuctionOnly.OPENING, AuctionOnly.CLOSING));
        }
        OrderTerms terms = draw(Feature.ICEBERG) ? given.withDisplayLots(Math.min(lots, chance.between(1, 3))) : given;
        if (draw(Feature.STOP)) {
            return terms.withTriggerTicks(priceTicks(instrument))
                    .withTakesProfit(chance.perMille(200))
                    .withTriggerPrice(
                            instrument.legs().isEmpty() ? chance.of(TriggerPrice.values()) : TriggerPrice.LAST_TRADE);
        }
        return draw(Feature.QUOTE_GROUP) ? terms.withQuoteGroup(1) : terms;
    }

    private boolean draw(Feature feature) {
        return enabled.contains(feature) && chance.perMille(perMille) && features.add(feature);
    }
}
