package org.calx.broker.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.money.Amounts;
import org.calx.broker.venue.VenueBook;
import org.calx.model.Side;

/**
 * Once the house's value at risk passes its limit, trades futures until it is half of the limit. Each step is one immediate order for
 * lots that a book shows, and the next is worked out from what has filled, so a part fill leaves no half of a plan behind.
 */
final class HouseHedge {
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(1);

    /** After a step without a fill, as in a closed market. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    private static final String SUBJECT = "value at risk";

    private final State state;
    private final Intake intake;
    private long dueNs;
    private boolean isHedging;

    /** The last step's order, or null. */
    private Parent sent;

    /** A possible order, and by how much it would lower the value at risk, less its cost against the mark. */
    private record Step(Market market, Side side, long lots, long priceMicros, long gainMicros) {}

    HouseHedge(State state, Intake intake) {
        this.state = state;
        this.intake = intake;
    }

    void onTime() {
        long limitMicros = state.laterPolicy == null ? 0 : state.laterPolicy.varLimitMicros();
        if (limitMicros == 0 || state.nowNs < dueNs || sent != null && sent.end == null) {
            return;
        }
        dueNs = state.nowNs + STEP_NS;
        Map<String, HouseRisk> products = HouseRisk.byProduct(state);
        long varMicros = HouseRisk.totalMicros(products.values());
        isHedging = varMicros > (isHedging ? limitMicros / 2 : limitMicros);
        boolean isPaused = sent != null && sent.filledLots == 0 && state.nowNs - sent.end.timeNs() < RETRY_NS;
        boolean isSent = isHedging && !isPaused && hedge(products, varMicros - limitMicros / 2);
        isHedging &= isSent || varMicros > limitMicros;
        state.routes.values().stream().findFirst().ifPresent(route -> {
            if (varMicros <= limitMicros) {
                route.breaks.remove(SUBJECT);
            } else {
                route.flag(SUBJECT, "of the house is %s, above var-limit".formatted(Credit.amount(varMicros)));
            }
        });
    }

    /** Sends the best order that the broker accepts, and returns whether there was one. */
    private boolean hedge(Map<String, HouseRisk> products, long excessMicros) {
        List<Step> steps = new ArrayList<>();
        for (Market market : state.markets.values()) {
            if (!market.isOption() && products.get(HouseRisk.product(market)) instanceof HouseRisk risk) {
                Stream.of(Side.BUY, Side.SELL).forEach(side -> market.listings.stream()
                        .filter(listing -> listing.isTrusted()
                                && listing.depth(side.opposite()).bestMicros() > 0)
                        .map(listing -> step(risk, listing, side, excessMicros))
                        .filter(step -> step.gainMicros() > 0)
                        .forEach(steps::add));
            }
        }
        steps.sort(Comparator.comparingDouble(step -> -(double) step.gainMicros() / step.lots()));
        for (Step step : steps) {
            try {
                OrderView order = intake.submit(
                        state.house(),
                        new OrderRequest(
                                "var-" + state.lastId,
                                step.market().name(),
                                step.side(),
                                step.lots(),
                                step.priceMicros(),
                                "",
                                Map.of("time_in_force", "ioc")));
                sent = state.parents.get(order.orderId());
                return true;
            } catch (BrokerException _) {
                // The price is outside the band, or the house lacks the credit; another order may pass.
            }
        }
        return false;
    }

    /** The fewest lots of the best level that remove the excess, or else those that lower the value at risk most. */
    private Step step(HouseRisk risk, Listing listing, Side side, long excessMicros) {
        Market market = listing.market;
        VenueBook.Level level = listing.depth(side.opposite()).levels.getFirst();
        long beforeMicros = risk.varMicros();
        LongUnaryOperator lowered =
                lots -> beforeMicros - risk.after(market, side.sign() * lots).varMicros();
        long lots = 0;
        long maxLots = lowered.applyAsLong(1) > 0 ? level.lots() : 0;
        while (lots < maxLots) {
            long middle = (lots + maxLots) / 2;
            long gain = lowered.applyAsLong(middle);
            if (gain < excessMicros && lowered.applyAsLong(middle + 1) > gain) {
                lots = middle + 1;
            } else {
                maxLots = middle;
            }
        }
        long tick = market.instrument().tickMicros();
        long priceMicros = side.sign() * Math.ceilDiv(side.sign() * level.priceMicros(), tick) * tick;
        long costMicros =
                Amounts.value(market.instrument(), lots, Math.max(0, side.sign() * (priceMicros - market.markMicros)))
                        + lots * listing.takerFeeMicros;
        return new Step(
                market,
                side,
                lots,
                priceMicros,
                lowered.applyAsLong(lots) - state.toBase(market.instrument().currency(), costMicros));
    }
}
