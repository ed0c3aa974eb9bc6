package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.client.Series;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.model.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann and Bob have 4,000 each in a shared account. The stress moves a month by 1.00, which is 730 a lot. */
class ExitsTest extends FollowedVenue {
    private static final long DOLLAR = Desk.DOLLAR;

    @BeforeEach
    void stateTheStress() {
        news(new VenueNews.Stresses(Map.of(JAN, stress(JAN), FEB, stress(FEB), PUT, stress(FEB))));
        news(new VenueNews.Cover(8_000 * DOLLAR));
    }

    private static VenueNews.Stress stress(String future) {
        return new VenueNews.Stress(future, DOLLAR, DOLLAR, false);
    }

    private OrderView order(String client, long lots, long cents, Map<String, String> parameters) {
        String id = "o" + ++lastId;
        Side side = lots > 0 ? Side.BUY : Side.SELL;
        rig.apply(new Input.Submit(
                client, new OrderRequest(id, JAN, side, Math.abs(lots), cents * CENT, "", parameters)));
        rig.run(300);
        return rig.reports().order(client, id);
    }

    private void show(Side side, long cents) {
        rig.venue("a").book(JAN).add(side, cents * CENT, 20);
        rig.run(1_000);
    }

    @Test
    void aCalendarSpreadCostsItsStressAlsoInANewJournalFile() {
        trade("ann", JAN, 5, 250);
        trade("ann", FEB, -5, 250);
        rig.startFile();
        assertThat(account("ann").marginMicros()).isEqualTo(3_650 * DOLLAR);
        assertThatThrownBy(() -> trade("ann", JAN, 1, 250)).hasMessageContaining("needs 380");
    }

    @Test
    void aFutureWithACashSettledPutAtItsPriceCostsOnlyThePremium() {
        news(new VenueNews.Listed(List.of(
                new Series(PUT, "H100", Series.Kind.PUT, "USD", 730, CENT, 0, 0, 250 * CENT, "", false, DAY + 1))));
        trade("ann", PUT, 20, 10);
        trade("ann", FEB, 20, 250);
        assertThat(lots("ann")).isEqualTo(Map.of(PUT, 20L, FEB, 20L));
        assertThat(account("ann").availableMicros()).isEqualTo((4_000 - 20 * 73) * DOLLAR);
    }

    @Test
    void newRiskLeavesRoomForEveryExitAndForTheDefaultFund() {
        trade("ann", JAN, 5, 250);
        trade("bob", JAN, -2, 250);
        news(new VenueNews.DefaultFund(3_000 * DOLLAR, 500 * DOLLAR, 3_000 * DOLLAR));
        assertThat(rig.reports().headroom().orElseThrow().headroomMicros())
                .isEqualTo((8_000 - 2_500 - 7 * 730) * DOLLAR);
        assertThatThrownBy(() -> trade("bob", JAN, -1, 250)).hasMessageContaining("no headroom");
        news(new VenueNews.Cover(0));
        trade("bob", JAN, 2, 250);
        assertThat(lots("bob")).isEmpty();
    }

    @Test
    void aLockedBookTakesACloseAndAnOpeningOrderSaysWhyItWaits() {
        trade("ann", JAN, -5, 250);
        show(Side.SELL, 230);
        assertThat(order("bob", 1, 230, Map.of()).reason()).startsWith("not sent to a: price far from");
        assertThat(order("ann", 5, 230, Map.of()).status()).isEqualTo(OrderView.Status.FILLED);
        rig.restart(0);
        assertThat(lots("ann")).isEmpty();
    }

    @Test
    void aClientClosesBeyondItsBandOnlyNearTheBookAndWithItsOwnMoney() {
        trade("ann", JAN, -5, 250);
        show(Side.SELL, 400);
        assertThatThrownBy(() -> order("ann", 5, 400, Map.of())).hasMessageContaining("too far");
        show(Side.SELL, 300);
        assertThatThrownBy(() -> order("ann", 5, 350, Map.of())).hasMessageContaining("too far");
        assertThatThrownBy(() -> order("bob", 1, 300, Map.of())).hasMessageContaining("too far");
        order("ann", 5, 300, Map.of());
        assertThat(account("ann").cashMicros()).isEqualTo((4_000 - 5 * 365) * DOLLAR);
    }

    @Test
    void aCloseGoesAheadOfATakeProfit() {
        trade("ann", JAN, -5, 250);
        long takeProfit = order("ann", 5, 240, Map.of("reduce_only", "true")).orderId();
        show(Side.SELL, 251);
        order("ann", 5, 0, Map.of("reduce_only", "true"));
        assertThat(lots("ann")).isEmpty();
        assertThat(rig.reports().order(takeProfit).reason()).startsWith("made way");
    }

    @Test
    void aCloseWaitsForTheBrokersFundsAndSaysSo() {
        trade("ann", JAN, 5, 250);
        show(Side.BUY, 249);
        rig.venue("a").reject("not_enough_funds");
        assertThat(order("ann", -5, 249, Map.of()).reason()).contains("not_enough_funds");
        rig.run(10_000);
        rig.venue("a").reject("");
        rig.run(6_000);
        assertThat(List.of(lots("ann"), lots("house"))).containsOnly(Map.of());
    }

    @Test
    void aClientWithoutCancelsHoldsUpNoOther() {
        show(Side.SELL, 251);
        rig.venue("a").reject("your share of the day's cancels in " + JAN + " is used up");
        order("ann", 1, 240, Map.of());
        rig.venue("a").reject("");
        assertThat(order("bob", 1, 251, Map.of()).filledLots()).isEqualTo(1);
    }

    @Test
    void theHouseFillsSuchACloseButNoBetterThanTheMark() {
        rig.apply(new Input.Extended(new Change.ExitRules(true)));
        trade("ann", JAN, 5, 250);
        rig.venue("a").reject("not_enough_funds");
        show(Side.BUY, 248);
        assertThat(order("bob", -1, 248, Map.of("time_in_force", "ioc")).filledLots())
                .isZero();
        show(Side.BUY, 248);
        assertThat(order("ann", -2, 0, Map.of()).averagePriceMicros()).isEqualTo(248 * CENT);
        show(Side.BUY, 260);
        assertThat(order("ann", -3, 0, Map.of()).averagePriceMicros()).isEqualTo(250 * CENT);
        assertThat(List.of(lots("ann"), lots("house"))).containsExactly(Map.of(), Map.of(JAN, 5L));
        assertThat(rig.reports().routes().getFirst().breaks()).anyMatch(text -> text.contains("house took 3 lots"));
    }
}
