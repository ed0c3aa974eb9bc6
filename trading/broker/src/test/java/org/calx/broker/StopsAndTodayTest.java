package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Broker;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.sim.Samples;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Stops, close-today and the Chinese statement, as a venue's own customers have them. */
class StopsAndTodayTest extends FollowedVenue {

    private OrderView submit(String client, String symbol, long lots, long cents, String... parameters) {
        Map<String, String> named = new TreeMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            named.put(parameters[i], parameters[i + 1]);
        }
        return rig.apply(new Input.Submit(
                client,
                new OrderRequest(
                        "o" + ++lastId,
                        symbol,
                        lots > 0 ? Side.BUY : Side.SELL,
                        Math.abs(lots),
                        cents * CENT,
                        "",
                        named)));
    }

    private void print(long cents) {
        rig.venue("a").book(JAN).add(Side.BUY, cents * CENT, 1);
        rig.venue("a").book(JAN).take(Side.SELL, cents * CENT, 1);
        rig.run(50);
    }

    private OrderView now(OrderView order) {
        return rig.reports().order(order.orderId());
    }

    private void endDay(long day, long cents) {
        news(new VenueNews.Days(day + 1, List.of(price(JAN, day, cents, false))));
    }

    @Test
    void aStopWaitsUnseenThroughARestartUntilATradeReachesIt() {
        trade("ann", JAN, 3, 250);
        rig.venue("a").book(JAN).add(Side.BUY, 244 * CENT, 5);
        OrderView stop = submit("ann", JAN, -3, 0, "trigger_price", "2.45");
        print(246);
        rig.restart(0);
        rig.run(12_000);
        assertThat(now(stop).status()).isEqualTo(OrderView.Status.OPEN);
        assertThat(rig.venue("a").history()).hasSize(1);

        print(245);

        assertThat(now(stop).filledLots()).isEqualTo(3);
        assertThat(now(stop).averagePriceMicros()).isEqualTo(244 * CENT);
    }

    @Test
    void aStopThatGapsFillsOnlyWithinTheBandAroundItsTrigger() {
        trade("ann", JAN, 3, 250);
        OrderView stop = submit("ann", JAN, -3, 0, "trigger_price", "2.40");
        // 5 % below 2.40 is 2.28, which a band around the mark of 2.50 would not reach.
        rig.venue("a").book(JAN).add(Side.BUY, 228 * CENT, 1);
        rig.venue("a").book(JAN).add(Side.BUY, 227 * CENT, 9);
        print(230);
        rig.run(11_000);

        assertThat(now(stop).reason()).isEqualTo("no liquidity within the price band");
        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 2L));
        assertThat(account("ann").cashMicros()).isEqualTo((400_000 - 22 * 730) * CENT);
        assertThat(lots("house")).isEmpty();
    }

    @Test
    void aDayStopEndsWithItsDayAndABadTriggerIsRejected() {
        OrderView stop = submit("ann", JAN, 1, 0, "trigger_price", "2.55", "time_in_force", "day");
        endDay(DAY, 250);
        rig.run(200);

        assertThat(now(stop).reason()).isEqualTo(OrderView.END_OF_DAY);
        for (String trigger : List.of("0", "2.555", "1000000000", "x")) {
            assertThatThrownBy(() -> submit("ann", JAN, 10_000, 0, "trigger_price", trigger))
                    .isInstanceOf(BrokerException.class);
        }
    }

    /** The rulebook's example: 5 lots of yesterday and 3 of today. */
    @Test
    void closeTodayTakesOnlyTodaysLotsAndTheStatementTellsThemApart() {
        rig.apply(new Input.Extended(new Change.SetFullName("ann", "安娜")));
        trade("ann", JAN, 5, 250);
        endDay(DAY, 252);
        trade("ann", JAN, 3, 251);
        assertThatThrownBy(() -> submit("ann", JAN, -4, 255, "position_effect", "close_today"))
                .hasMessageContaining("today's lots");
        submit("ann", JAN, -2, 255, "position_effect", "close_today");
        assertThatThrownBy(() -> submit("ann", JAN, -2, 255, "position_effect", "close_today"))
                .hasMessageContaining("today's lots");
        rig.run(20);
        rig.venue("a").book(JAN).take(Side.BUY, 255 * CENT, 2);
        rig.run(200);
        trade("ann", JAN, -1, 256);
        news(new VenueNews.Days(DAY + 2, List.of(price(JAN, DAY + 1, 253, false))));
        news(new VenueNews.Days(DAY + 3, List.of(price(JAN, DAY + 2, 253, false), price(JAN, DAY + 2, 253, true))));
        rig.startFile();

        // Today's two lots gain 4 cents and yesterday's one 4. Of those held, four gain 1 cent and one 2.
        assertThat(rig.reports()
                        .inChinese(rig.reports().statements("ann").get(1))
                        .replaceAll(" +", " "))
                .contains(
                        "客户号 ann 客户名称 安娜 交易日 2027-01-29",
                        "上日结存 4073.00",
                        "平仓盈亏 87.60",
                        "持仓盯市盈亏 43.80",
                        "其他收支 0.00",
                        "当日结存 4204.40",
                        "保证金占用 1500.00",
                        "JAN 卖 平今 2.55 2 2.51 58.40",
                        "JAN 卖 平昨 2.56 1 2.52 29.20",
                        "JAN 买 开仓 2.51 3 5496.90",
                        "JAN 5 0 2.53");
    }

    @Test
    void aNameThatWouldBreakTheStatementsLineIsRejected() {
        assertThatThrownBy(() -> rig.apply(new Input.Extended(new Change.SetFullName("ann", "安\n娜"))))
                .hasMessageContaining("printable");
    }

    @Test
    void aJournalOfTheReleaseWithoutStopsStillRejectsThem() {
        Broker released = new Broker();
        released.apply(0, new Input.Extended(new Change.Rules(List.of())));
        released.apply(0, new Input.Start(Samples.setup(List.of(Desk.venue("a")), Desk.clients(), true)));

        assertThatThrownBy(() -> released.apply(
                        0,
                        new Input.Submit(
                                "ann",
                                new OrderRequest("s", Desk.H100, Side.BUY, 1, 0, "", Map.of("trigger_price", "2.5")))))
                .hasMessage("the parameter is unknown");
    }
}
