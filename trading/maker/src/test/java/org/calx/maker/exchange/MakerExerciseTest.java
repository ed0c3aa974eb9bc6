package org.calx.maker.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.maker.CalxVenue;
import org.calx.maker.DecisionLog;
import org.calx.maker.Desk;
import org.calx.maker.DeskMonth;
import org.calx.maker.Differences;
import org.calx.maker.LaterFills;
import org.calx.maker.Maker;
import org.calx.maker.MakerSettings;
import org.calx.maker.Pace;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.model.ExerciseStyle;
import org.calx.model.OptionType;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.Side;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A maker at the exchange itself quotes an American call at 2.50 that has four days left; eight lots may trade in an hour. */
class MakerExerciseTest {
    private static final int CALL = 5;
    private static final int OTHER = SmallVenue.MAKER_ACCOUNT;
    private static final long HOUR_NS = QuoteGroupLimits.MAX_PERIOD_NS;

    private final SmallVenue exchange = new SmallVenue();
    private final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    private final List<String> told = new ArrayList<>();
    private CalxVenue venue;
    private Maker maker;
    private Desk desk;
    private long nowNs;

    @BeforeEach
    void begin() {
        exchange.listOptions();
        exchange.done(exchange.operator.listFutureOption(
                CALL, 1, OptionType.CALL, 2_500_000, ExerciseStyle.AMERICAN, SmallVenue.FIRST_DAY + 4, 60_000, "CALL"));
        exchange.done(exchange.operator.setRiskArray(CALL, 1, new long[16]));
        ExchangeClient client = exchange.participant(UnaryOperator.identity(), UnaryOperator.identity());
        client.addReader(mirror);
        List<String> products = List.of("H100");
        venue = new CalxVenue(
                client,
                mirror,
                SmallVenue.TRADER_ACCOUNT,
                products,
                new QuoteGroupLimits(HOUR_NS, HOUR_NS, 8, 0, 0, 0));
        maker = new Maker(
                MakerSettings.usual(products),
                List.of(),
                venue,
                new Pace(1, 0),
                DecisionLog.NONE,
                each -> told.add(each.text()));
        work();
    }

    @AfterEach
    void end() {
        venue.close();
        exchange.close();
    }

    /** The exchange is in this process, and answers as it is asked. */
    private void work() {
        for (int turn = 0; turn < 6; turn++) {
            while (venue.poll(++nowNs) > 0) {
                Thread.onSpinWait();
            }
            maker.show(shown -> desk = shown);
            maker.doWork(nowNs);
        }
    }

    private void buy(long lots) {
        exchange.done(exchange.operator.submitOrder(OrderRequest.limit(OTHER, CALL, Side.BUY, 12, lots)));
        work();
    }

    private int quotes() {
        return mirror.accounts().get(SmallVenue.TRADER_ACCOUNT).openOrders().size();
    }

    /** Seven calls are 3.6 lots of delta, of which two are hedged; assigned, they are seven futures, and six are hedged. */
    @Test
    void whatItSellsIsHedgedAndAssignmentIsNoTrade() {
        DeskMonth.Series call = desk.months().getLast().options().getFirst();
        assertThat(List.of(call.bid().price(), call.ask().price())).containsExactly(0.03, 0.09);
        buy(7);
        assertThat(desk.months().getFirst().lots()).isEqualTo(2);
        long tradesMicros = desk.today().tradesMicros();

        exchange.done(exchange.operator.exerciseOption(OTHER, CALL, 7));
        work();

        Month month = venue.take(0).months().getFirst();
        assertThat(month.options().getLast().holding().lots()).isZero();
        assertThat(month.holding().lots()).isEqualTo(-1);
        // Six futures were bought a tick above the middle.
        assertThat(desk.today().hedgingMicros()).isEqualTo(-6 * 730 * 10_000L);
        assertThat(Math.abs(desk.today().tradesMicros() - tradesMicros)).isLessThan(1_000_000);
    }

    @Test
    void whatTradesAfterTheLastPictureIsToldAsPositionOrderAndFill() {
        buy(1);
        Picture last = venue.take(0);
        exchange.done(exchange.operator.submitOrder(OrderRequest.limit(OTHER, CALL, Side.BUY, 12, 2)));
        VenueMirror later = new VenueMirror(Detail.ORDERS);
        exchange.tell(later);
        LaterFills fills = new LaterFills(later, SmallVenue.TRADER_ACCOUNT, last.timeNs());
        exchange.tell(fills);

        assertThat(fills.lines())
                .singleElement()
                .asString()
                .startsWith("CALL fill: nothing in the recording, SELL 2 at 9 ticks");
        assertThat(Differences.between(last, Differences.ofVenue(later, SmallVenue.TRADER_ACCOUNT), later))
                .hasSize(2)
                .contains("CALL position: -1 in the recording, -3 at the venue");
    }

    @Test
    void theMirrorFreezesWithTheExchangeAndFollowsItsReset() {
        buy(7);
        assertThat(quotes()).isEqualTo(6);
        assertThat(told).isEmpty();

        buy(1);
        assertThat(quotes()).isZero();
        assertThat(told).containsExactly("protection freezes the quotes");

        int group = mirror.accounts()
                .get(SmallVenue.TRADER_ACCOUNT)
                .quoteGroups()
                .keySet()
                .iterator()
                .next();
        exchange.done(exchange.operator.resetQuoteGroup(SmallVenue.TRADER_ACCOUNT, group));
        work();
        assertThat(quotes()).isEqualTo(6);
        assertThat(told).endsWith("protection lets the quotes stand again");
    }
}
