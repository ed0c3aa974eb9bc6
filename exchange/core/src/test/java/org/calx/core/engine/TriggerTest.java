package org.calx.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.core.trading.OrderEntry;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketPhase;
import org.calx.model.OperatorCommand;
import org.calx.model.OrderType;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.TriggerPrice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders of account 1 that wait for a mark, a fixing or a trade of accounts 2 and 3. A tick is 10,000 micros. */
class TriggerTest {
    private static final long TICK = 10_000;

    private final TestVenue venue = new TestVenue();

    TriggerTest() {
        venue.goToNewestVersion();
    }

    /** A buy waits for a rise and a sell for a fall; to take a profit it is the other way round. Marks count to the micro. */
    @ParameterizedTest
    @CsvSource({
        "BUY, false, 2549999, false", "BUY, false, 2550000, true", "BUY, true, 2550001, false",
                "BUY, true, 2550000, true",
        "SELL, false, 2550001, false", "SELL, false, 2550000, true", "SELL, true, 2549999, false",
                "SELL, true, 2550000, true"
    })
    void aMarkTriggersAtTheTriggerPriceOrBeyond(Side side, boolean takes, long markMicros, boolean triggers) {
        OrderEntry order = stop(side, 255, TriggerPrice.MARK);
        order.takesProfit = takes;
        submit(order);
        assertThat(mark(markMicros).contains("orderTriggered")).isEqualTo(triggers);
    }

    @Test
    void theLatestFixingIsTheIndex() {
        fix(2, 250);
        submit(stop(Side.SELL, 245, TriggerPrice.INDEX));
        assertThat(fix(1, 240)).doesNotContain("orderTriggered");
        assertThat(fix(3, 245)).contains("orderTriggered");
    }

    /** What came while the market was closed counts when it opens. */
    @Test
    void aFixingOfTheEveningTriggersInTheMorning() {
        fix(0, 250);
        submit(stop(Side.SELL, 245, TriggerPrice.INDEX));
        phase(MarketPhase.CLOSED);
        assertThat(fix(1, 240)).doesNotContain("orderTriggered");
        assertThat(phase(MarketPhase.OPEN)).contains("orderTriggered");
    }

    /** By hand: from 247 with 3 ticks of distance, a trade at 252 takes the trigger to 249. */
    @Test
    void aTrailingStopFollowsTheBestPriceAndNeverGoesBack() {
        submit(trailing(Side.SELL, 247, 3));
        assertThat(trade(252)).contains("triggerSet");
        assertThat(trade(250)).doesNotContain("triggerSet", "orderTriggered");
        assertThat(restored()).isEqualTo(venue.exchange.stateDigest());
        assertThat(trade(249)).contains("orderTriggered");
    }

    /** One command moves 64 triggers, the log's timer the others. */
    @Test
    void manyTrailingStopsFollowInSteps() {
        for (int i = 0; i < 70; i++) {
            submit(trailing(Side.SELL, 240, 3));
        }
        assertThat(count(trade(251), "triggerSet")).isEqualTo(64);
        assertThat(restored()).isEqualTo(venue.exchange.stateDigest());
        venue.exchange.onTimer(venue.exchange.nextTimerNs());
        assertThat(count(names(), "triggerSet")).isEqualTo(6);
        assertThat(venue.exchange.nextTimerNs()).isEqualTo(Long.MAX_VALUE);
        assertThat(venue.exchange.audit()).isPositive();
    }

    private long restored() {
        TextSnapshotWriter writer = new TextSnapshotWriter();
        venue.exchange.writeTo(writer);
        Exchange copy = new Exchange(new EventLog().events());
        copy.readFrom(new TextSnapshotReader(writer.text()));
        return copy.stateDigest();
    }

    private OrderEntry stop(Side side, long triggerTicks, TriggerPrice price) {
        OrderEntry order = venue.limit(1, 1, side, triggerTicks, 1);
        order.triggerTicks = triggerTicks;
        order.triggerPrice = price;
        return order;
    }

    private OrderEntry trailing(Side side, long triggerTicks, long trailTicks) {
        OrderEntry order = stop(side, triggerTicks, TriggerPrice.LAST_TRADE);
        order.type = OrderType.MARKET;
        order.timeInForce = TimeInForce.IMMEDIATE_OR_CANCEL;
        order.trailTicks = trailTicks;
        return order;
    }

    private void submit(OrderEntry order) {
        venue.exchange.submitOrder(venue.next(), order);
        assertThat(names()).contains("orderWaiting");
    }

    private List<String> mark(long micros) {
        venue.exchange.setMark(venue.next(), 1, micros);
        return names();
    }

    private List<String> fix(int day, long ticks) {
        Fixing fixing =
                new Fixing(TestVenue.PRODUCT, TestVenue.FIRST_DAY + day, ticks * TICK, 3, FixingStatus.PRELIMINARY);
        venue.exchange.operate(venue.next(), new OperatorCommand.PublishFixing(fixing));
        return names();
    }

    private List<String> phase(MarketPhase phase) {
        venue.exchange.operate(
                venue.next(), new OperatorCommand.SetMarketPhase(TestVenue.MARKET, TestVenue.FIRST_DAY, phase));
        return names();
    }

    private List<String> trade(long ticks) {
        venue.submit(2, 1, Side.SELL, ticks, 1);
        venue.exchange.submitOrder(venue.next(), venue.limit(3, 1, Side.BUY, ticks, 1));
        return names();
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        venue.takeEvents().forEach(event -> names.add(event.split(" ")[0]));
        return names;
    }

    private static long count(List<String> names, String name) {
        return names.stream().filter(name::equals).count();
    }
}
