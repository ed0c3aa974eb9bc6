package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.broker.Desk.DOLLAR;
import static org.calx.broker.Desk.H100;
import static org.calx.broker.Desk.venue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Confirmation;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.core.Broker;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.journal.Codec;
import org.calx.broker.journal.Entry;
import org.calx.broker.money.Segregation;
import org.calx.broker.money.Statement;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Samples;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

class ClientsTest {
    private static Desk desk(Setup.Limits limits, Setup.Charges charges, long depositDollars) {
        List<Setup.Client> clients = List.of(
                new Setup.Client("ann", "", 0, limits, charges),
                Samples.client("fund", "ann", charges),
                Samples.client("bob", "", charges));
        Desk desk = new Desk(Samples.setup(List.of(venue("a")), clients, true))
                .quote("a", 249, 251, 1_000)
                .run(10);
        desk.rig.apply(new Input.Pay("ann", "USD", depositDollars * DOLLAR, "deposit"));
        return desk;
    }

    private static void rejected(BrokerException.Reason reason, Runnable request) {
        assertThatThrownBy(request::run).isInstanceOfSatisfying(BrokerException.class, e -> assertThat(e.reason())
                .isEqualTo(reason));
    }

    @Test
    void eachLimitHasItsReason() {
        Desk desk = desk(new Setup.Limits(100, 150_000 * DOLLAR, 90, 2, 50_000), Samples.FREE, 1_000_000);
        rejected(BrokerException.Reason.ORDER_SIZE_LIMIT, () -> desk.buy("", Long.MAX_VALUE, 0));
        rejected(BrokerException.Reason.ORDER_SIZE_LIMIT, () -> desk.buy("", 83, 0));
        rejected(BrokerException.Reason.PRICE_LIMIT, () -> desk.buy("", 1, 263));
        rejected(BrokerException.Reason.UNKNOWN_STRATEGY, () -> desk.buy("fastest", 1, 0));
        rejected(BrokerException.Reason.INVALID_REQUEST, () -> desk.buy("twap", 1, 0, "duration", "soon"));
        rejected(BrokerException.Reason.INVALID_REQUEST, () -> desk.buy("", 1, 0, "allocate", "bob:1"));
        desk.buy("", 80, 240);
        rejected(BrokerException.Reason.POSITION_LIMIT, () -> desk.buy("", 11, 240));
        desk.buy("", 10, 240);
        rejected(BrokerException.Reason.OPEN_ORDER_LIMIT, () -> desk.submit("ann", Side.SELL, "", 1, 260));
    }

    @Test
    void openOrdersAndWithdrawalsShareTheCredit() {
        Desk desk = desk(Samples.LIMITS, Samples.FREE, 2_000);
        String id = desk.buy("", 10, 240);
        rejected(BrokerException.Reason.INSUFFICIENT_CREDIT, () -> desk.buy("", 1, 240));
        rejected(
                BrokerException.Reason.INSUFFICIENT_CREDIT,
                () -> desk.rig.apply(new Input.Replace("ann", id, id, 11, 2_400_000)));
        rejected(
                BrokerException.Reason.INSUFFICIENT_CREDIT,
                () -> desk.rig.apply(new Input.Pay("ann", "USD", -1, "out")));
        desk.run(10).rig.apply(new Input.Cancel("ann", id));
        desk.run(10).rig.apply(new Input.Pay("ann", "USD", -500 * DOLLAR, "out"));
        desk.rig.apply(new Input.Pay("ann", "USD", -500 * DOLLAR, "out"));
        assertThat(desk.rig.reports().account("ann").availableMicros()).isEqualTo(1_500 * DOLLAR);
    }

    @Test
    void aFloatingLossOfThirtyPercentFreezesAllButReducingOrders() {
        Desk desk = desk(Samples.LIMITS, Samples.FREE, 7_300);
        desk.buy("", 20, 251);
        String adding = desk.buy("", 1, 200);
        // Twenty lots lose 146 dollars a cent, so 2,190 at a mark of 2.36.
        desk.run(10).quote("a", 236, 238, 1_000).run(300);
        assertThat(desk.rig.reports().account("ann").frozen()).isFalse();
        desk.quote("a", 235, 237, 1_000).run(300);
        assertThat(desk.order(adding).reason()).isEqualTo("the account is frozen");
        rejected(BrokerException.Reason.ACCOUNT_FROZEN, () -> desk.buy("", 1, 0));
        rejected(BrokerException.Reason.ACCOUNT_FROZEN, () -> desk.submit("ann", Side.SELL, "", 21, 0));
        desk.submit("ann", Side.SELL, "", 5, 0);
        desk.run(10).rig.apply(new Input.TakeOver("ann", H100));
        assertThat(desk.run(200).rig.reports().accounts())
                .allMatch(account -> account.positions().isEmpty());
        assertThat(desk.rig.reports().account("ann").cashMicros())
                .isEqualTo(7_300 * DOLLAR - (5 * 16 + 15 * 15) * Desk.LOT_CENT);
    }

    @Test
    void theMinimumCommissionIsChargedOnceAndAMarkupRespectsTheLimit() {
        Desk desk = desk(Samples.LIMITS, new Setup.Charges(DOLLAR, 0, 25 * DOLLAR, 1_000), 100_000);
        String id = desk.buy("twap", 10, 252, "duration", "100ms");
        String atTheOffer = desk.buy("", 10, 251);
        assertThat(desk.run(200).order(id).commissionMicros()).isEqualTo(25 * DOLLAR);
        assertThat(desk.order(id).averagePriceMicros()).isEqualTo(2_512_510);
        assertThat(desk.order(atTheOffer).filledLots()).isZero();
        assertThat(desk.rig.reports().account(Setup.HOUSE).cashMicros()).isEqualTo(25 * DOLLAR + 10 * 730 * 2_510);
    }

    @Test
    void allocatedAccountsGetTheSameAveragePrice() {
        Desk desk =
                desk(Samples.LIMITS, Samples.FREE, 100_000).offer("a", 250, 3).run(10);
        desk.buy("", 10, 0, "allocate", "ann:1,fund:2");
        List<Confirmation> confirmations = desk.run(10).rig.broker().feed().confirmations();
        assertThat(confirmations).extracting(Confirmation::lots).containsExactly(3L, 7L);
        assertThat(confirmations)
                .extracting(Confirmation::amountMicros)
                .containsExactly(3 * 730 * 2_507_000L, 7 * 730 * 2_507_000L);
        assertThat(desk.rig.reports().account("fund").positions().get(H100).lots())
                .isEqualTo(7);
    }

    @Test
    void fillsThatWaitForAllocationCannotHideALoss() {
        Desk desk =
                desk(Samples.LIMITS, Samples.FREE, 10_000).offer("a", 250, 20).run(10);
        String id = desk.buy("lurk", 21, 250, "allocate", "ann:1");
        desk.run(10).rig.apply(new Input.Replace("ann", id, id, 21, 2_000_000));
        desk.quote("a", 239, 241, 1_000).run(300);
        long loss = 20 * 10 * Desk.LOT_CENT;
        assertThat(desk.rig.reports().account("ann").availableMicros()).isEqualTo((10_000 - 21 * 200) * DOLLAR - loss);
        assertThat(desk.rig.reports().segregation().getLast().excessMicros()).isZero();
        desk.quote("a", 228, 230, 1_000).run(300);
        assertThat(desk.order(id).reason()).isEqualTo("the account is frozen");
    }

    @Test
    void aBustIsReversedOnceWithItsCommission() {
        Desk desk = desk(Samples.LIMITS, new Setup.Charges(DOLLAR, 0, 0, 0), 10_000);
        desk.buy("", 10, 251);
        Input bust = new Input.Correct("a", "ann", H100, -10, 2_510_000, 10 * DOLLAR, "bust-1");
        desk.run(10).rig.apply(bust);
        desk.rig.apply(bust);
        rejected(
                BrokerException.Reason.DUPLICATE_ID,
                () -> desk.rig.apply(new Input.Correct("a", "ann", H100, -9, 2_510_000, 0, "bust-1")));
        rejected(
                BrokerException.Reason.INVALID_REQUEST,
                () -> desk.rig.apply(new Input.Correct("a", "ann", H100, Long.MIN_VALUE, 2_510_000, 0, "bust-2")));
        desk.rig.restart(0);
        assertThat(desk.rig.reports().account("ann").positions()).isEmpty();
        assertThat(desk.rig.reports().account("ann").cashMicros()).isEqualTo(10_000 * DOLLAR);
        assertThat(desk.rig.reports().account(Setup.HOUSE).cashMicros()).isZero();
        assertThat(desk.route("a").bookEquityMicros()).isZero();
        assertThat(desk.route("a").listings().getFirst().positionLots()).isZero();
        assertThat(desk.rig.broker().feed().confirmations())
                .extracting(Confirmation::side)
                .containsExactly(Side.BUY, Side.SELL);
    }

    @Test
    void theHousesHedgeDoesNotKeepAnExpiredInstrumentFromSettling() {
        Desk desk = desk(Samples.LIMITS, Samples.FREE, 10_000);
        desk.buy("", 10, 251);
        desk.run(10).quote("a", 249, 251, 0).run(10).rig.apply(new Input.TakeOver("ann", H100));
        assertThat(desk.run(200).rig.reports().orders(Setup.HOUSE, 0)).hasSize(1);
        desk.rig.apply(new Input.Settle(H100, 2_600_000));
        assertThat(desk.run(200).rig.reports().orders(Setup.HOUSE, 0)).isEmpty();
        assertThat(desk.rig.reports().account(Setup.HOUSE).cashMicros()).isEqualTo(10 * 10 * Desk.LOT_CENT);
    }

    @Test
    void aPaymentInAnotherCurrencyIsNotTakenForARepeat() {
        Setup usd = Samples.setup(List.of(venue("a")), Desk.clients(), true);
        Desk desk = new Desk(new Setup(
                "USD",
                Map.of("USD", Setup.ONE_NANOS, "EUR", Setup.ONE_NANOS),
                usd.products(),
                usd.venues(),
                usd.clients(),
                usd.policy()));
        desk.rig.apply(new Input.Pay("ann", "USD", DOLLAR, "1"));
        rejected(BrokerException.Reason.DUPLICATE_ID, () -> desk.rig.apply(new Input.Pay("ann", "EUR", DOLLAR, "1")));
    }

    @Test
    void anOrderRepeatedAfterACheckpointIsNeitherRejectedNorPlacedAgain() {
        Desk desk = desk(Samples.LIMITS, Samples.FREE, 10_000);
        OrderRequest old = new OrderRequest("old", H100, Side.BUY, 5, 2_400_000, "lurk", Map.of());
        OrderRequest filled = new OrderRequest("filled", H100, Side.BUY, 1, 0, "", Map.of());
        desk.rig.apply(new Input.Submit("ann", old));
        desk.rig.apply(new Input.Replace("ann", "old", "new", 6, 2_400_000));
        desk.rig.apply(new Input.Submit("ann", filled));
        desk.run(10).rig.apply(new Input.Cancel("ann", "new"));
        Broker resumed = new Broker();
        long nowNs = desk.rig.nowNs();
        Input resume = new Input.Resume(desk.rig.broker().checkpoint().orElseThrow());
        Codec.decode(new Codec().encode(new Entry(nowNs, resume, List.of()))).replay(resumed);
        assertThat(resumed.apply(nowNs, new Input.Submit("ann", filled))).isEqualTo(desk.order("filled"));
        rejected(BrokerException.Reason.DUPLICATE_ID, () -> resumed.apply(nowNs, new Input.Submit("ann", old)));
    }

    @Test
    void theDayEndsWithStatementsAndSegregationThatSurviveACheckpoint() {
        Desk desk = desk(Samples.LIMITS, new Setup.Charges(DOLLAR, 0, 0, 0), 10_000);
        desk.rig.apply(new Input.Transfer("a", 6_000 * DOLLAR, "funding"));
        desk.buy("", 10, 251);
        desk.run(10).rig.pace(Duration.ofHours(14).toMillis(), () -> {});
        Reports reports = desk.run(1).rig.reports();
        assertThat(reports.statements("ann").getFirst().balances())
                .containsExactly(new Statement.Balance("USD", 0, 9_990 * DOLLAR, 9_917 * DOLLAR, 2_000 * DOLLAR));
        assertThat(reports.segregation().getFirst())
                .isEqualTo(new Segregation("2027-01-04", "USD", 9_927 * DOLLAR, 9_917 * DOLLAR, 0, 0, 10 * DOLLAR));
        Broker resumed = new Broker();
        Codec.decode(new Codec()
                        .encode(new Entry(
                                desk.rig.nowNs(),
                                new Input.Resume(desk.rig.broker().checkpoint().orElseThrow()),
                                List.of())))
                .replay(resumed);
        assertThat(resumed.reports().statements("ann")).isEqualTo(reports.statements("ann"));
        assertThat(resumed.reports().accounts()).isEqualTo(reports.accounts());
        assertThat(resumed.reports().segregation()).isEqualTo(reports.segregation());
        assertThat(resumed.feed()).isEqualTo(desk.rig.broker().feed());
    }
}
