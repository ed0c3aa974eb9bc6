package org.calx.lab.demo;

import java.time.Duration;
import java.util.SplittableRandom;
import org.calx.api.client.OrderTerms;
import org.calx.model.AuctionOnly;
import org.calx.model.Pricing;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.TriggerPrice;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Opens and ends small positions in front months by orders that wait, hide or bring others, one kind after the other. */
final class PositionBot implements Bot {
    private static final int MOST_ORDERS = 40;
    private static final long MOST_POSITION_LOTS = 60;
    private static final long LOTS = 4;

    /** How far from the fair price it waits, and how far beyond it it goes to trade at once. */
    private static final long NEAR_TICKS = 2;

    private static final long FAR_TICKS = 5;
    private static final long GOOD_FOR_NS = Duration.ofHours(2).toNanos();

    private enum Tactic {
        BRACKET,
        STOP,
        ICEBERG,
        TRAILING_STOP,
        MINIMUM,
        GOOD_TIL_DATE,
        MARKET_TO_LIMIT,
        SLIDING,
        AT_THE_OPEN,
        AT_THE_CLOSE,
        REDUCE_ONLY
    }

    private final OrderDesk desk;
    private final VenueMirror venue;
    private final Sentiment sentiment;
    private final MonthPicker picker;
    private final SplittableRandom random;
    private int turns;

    PositionBot(OrderDesk desk, VenueMirror venue, Sentiment sentiment, SplittableRandom random) {
        this.desk = desk;
        this.venue = venue;
        this.sentiment = sentiment;
        this.random = random;
        picker = new MonthPicker(venue, random, 100);
    }

    @Override
    public void act() {
        if (desk.account().orders() < MOST_ORDERS) {
            picker.pick().filter(InstrumentView::isOpen).ifPresent(this::trade);
        }
    }

    private void trade(InstrumentView month) {
        long positionLots = desk.account().positionLots(month);
        boolean isFull =
                Math.abs(positionLots) > MOST_POSITION_LOTS || desk.isShortOfMargin(month.product.spec.currency());
        Tactic tactic = isFull ? Tactic.REDUCE_ONLY : Tactic.values()[turns++ % Tactic.values().length];
        boolean reduces = tactic == Tactic.REDUCE_ONLY;
        Side side = (reduces ? positionLots < 0 : random.nextBoolean()) ? Side.BUY : Side.SELL;
        if (!desk.isBusy(month, side) && (!reduces || positionLots != 0)) {
            enter(tactic, month, side);
        }
    }

    private void enter(Tactic tactic, InstrumentView month, Side side) {
        long fairTicks = sentiment.fairTicks(month);
        long near = side.sign() * NEAR_TICKS;
        long far = side.sign() * FAR_TICKS;
        OrderTerms terms = desk.terms();
        switch (tactic) {
            case BRACKET ->
                desk.rest(
                        month,
                        side,
                        fairTicks + near,
                        LOTS,
                        terms.withProfitTicks(fairTicks + far).withLossTicks(fairTicks - far));
            case STOP ->
                desk.rest(
                        month,
                        side,
                        fairTicks + far,
                        LOTS,
                        terms.withTriggerTicks(fairTicks + near)
                                .withTriggerPrice(TriggerPrice.values()[random.nextInt(2)]));
            case ICEBERG -> desk.rest(month, side, fairTicks - near, 5 * LOTS, terms.withDisplayLots(LOTS));
            case TRAILING_STOP ->
                desk.takeAtMarket(
                        month,
                        side,
                        LOTS,
                        terms.withTriggerTicks(fairTicks + near).withTrailTicks(NEAR_TICKS));
            case MINIMUM -> desk.rest(month, side, fairTicks + far, LOTS, terms.withMinimumLots(LOTS));
            case GOOD_TIL_DATE -> {
                long untilNs = venue.venue().venueTimeNs(venue.logNowNs()) + GOOD_FOR_NS;
                desk.limit(
                        month,
                        side,
                        TimeInForce.GOOD_TIL_CANCELLED,
                        fairTicks - far,
                        LOTS,
                        terms.withGoodTilNs(untilNs));
            }
            case MARKET_TO_LIMIT -> desk.rest(month, side, 0, LOTS, terms.withPricing(Pricing.MARKET_TO_LIMIT));
            case SLIDING -> desk.quote(month, side, fairTicks + near, LOTS, terms.withPricing(Pricing.SLIDING));
            case AT_THE_OPEN ->
                desk.limit(
                        month,
                        side,
                        TimeInForce.GOOD_TIL_CANCELLED,
                        fairTicks + far,
                        LOTS,
                        terms.withAuctionOnly(AuctionOnly.OPENING));
            case AT_THE_CLOSE ->
                desk.rest(month, side, fairTicks + far, LOTS, terms.withAuctionOnly(AuctionOnly.CLOSING));
            case REDUCE_ONLY -> desk.takeAtMarket(month, side, LOTS, terms.withReduceOnly(true));
        }
    }
}
