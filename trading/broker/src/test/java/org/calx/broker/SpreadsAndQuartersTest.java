package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.client.Series;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.VenueNews.Part;
import org.calx.broker.internal.orders.ExecutionId;
import org.calx.broker.internal.orders.LimitPrice;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFill;
import org.calx.model.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Instruments that consist of others, with the rulebook's examples. */
class SpreadsAndQuartersTest extends FollowedVenue {
    private static final String MAR = "MAR";
    private static final String QUARTER = "Q1";
    private static final String SPREAD = "JAN_FEB";
    private static final String RATIO = "JAN_MAR";

    @BeforeEach
    void list() {
        news(new VenueNews.Composed(Map.of(
                QUARTER, List.of(new Part(JAN, 1), new Part(FEB, 1), new Part(MAR, 1)),
                SPREAD, List.of(new Part(JAN, 1), new Part(FEB, -1)),
                RATIO, List.of(new Part(JAN, 2), new Part(MAR, -1)))));
        news(new VenueNews.Listed(
                List.of(future(MAR, 730), future(QUARTER, 2_190), future(SPREAD, 730), future(RATIO, 1_460))));
        VenueNews.Risk risk = risk(0, 0, -100, -100, 100, 100, -200, -200, 200, 200, -300, -300, 300, 300, -300, 300);
        news(new VenueNews.Risks(Map.of(MAR, risk, QUARTER, risk)));
        List.of(MAR, QUARTER, SPREAD, RATIO).forEach(rig.venue("a")::book);
        mark(MAR, 250);
        mark(QUARTER, 250);
    }

    private static Series future(String name, long units) {
        return new Series(name, "H100", Series.Kind.FUTURE, "USD", units, CENT, 0, 0, 0, "", false, DAY);
    }

    private void buy(String symbol, long lots, long cents) {
        rig.apply(new Input.Submit(
                "ann", new OrderRequest("s", symbol, Side.BUY, lots, LimitPrice.of(cents * CENT), "", Map.of())));
        rig.run(20);
    }

    private ChildOrder sent() {
        return List.copyOf(rig.venue("a").history().keySet()).getLast();
    }

    private void fill(String tradeId, String leg, long lots, long cents) {
        rig.apply(new Input.Fill(
                "a", new VenueFill(sent().id(), new ExecutionId(tradeId, leg).encode(), lots, cents * CENT, 0)));
    }

    private OrderView order(String id) {
        return rig.reports().order("ann", id);
    }

    @Test
    void aSpreadIsBookedOnceInItsLegsAndCorrectedThere() {
        rig.apply(new Input.Extended(new Change.EditClient(
                "ann", null, Map.of("commission_per_lot", 2 * Desk.DOLLAR, "markup_bps", 1_000L))));
        buy(SPREAD, 5, -8);
        assertThat(sent().priceMicros()).isEqualTo(-8 * CENT);
        fill("1", "", 5, -8);
        fill("3", FEB, 5, 257);
        rig.restart(0);
        fill("3", FEB, 5, 257);
        assertThat(order("s").filledLots()).isZero();
        fill("2", JAN, 5, 249);
        assertThat(order("s").status()).isEqualTo(OrderView.Status.FILLED);
        assertThat(order("s").averagePriceMicros()).isEqualTo(-8 * CENT);
        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 5L, FEB, -5L));
        // Ten lots at 2.00, and 0.1 % of 5 × 730 × (2.49 + 2.57).
        assertThat(account("house").cashMicros()).isEqualTo(20_000_000 + 18_469_000);
        rig.startFile();
        rig.apply(new Input.Corrected("a", new VenueCorrection("bust", 0, "3", VenueCorrection.BUSTED)));
        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 5L));
    }

    @Test
    void aSpreadAtZeroRestsAndItsLegsFollowIt() {
        buy(SPREAD, 5, 0);
        rig.run(11_000);
        assertThat(sent().priceMicros()).isZero();
        assertThatThrownBy(() -> rig.apply(new Input.Replace("ann", "s", "s", 500, -CENT)))
                .hasMessageContaining("more");
        assertThatThrownBy(() -> rig.apply(new Input.Replace("ann", "s/1", "s/1", 1, 0)))
                .hasMessageContaining("a leg");
        rig.apply(new Input.Replace("ann", "s", "s", 7, -CENT));
        rig.run(20);
        assertThat(List.of(sent().lots(), order("s/1").lots(), order("s/2").lots()))
                .containsOnly(7L);
        rig.apply(new Input.Cancel("ann", "s/2"));
        rig.run(20);
        assertThat(rig.reports().orders("ann", 0)).isEmpty();
        assertThat(account("ann").reserveMicros()).isZero();
    }

    @Test
    void aRatioSpreadTradesEachLegsOwnLots() {
        buy(RATIO, 2, 125);
        fill("1", JAN, 4, 250);
        fill("2", MAR, 2, 250);
        assertThat(order("s").filledLots()).isEqualTo(2);
        assertThat(order("s").averagePriceMicros()).isEqualTo(125 * CENT);
        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 4L, MAR, -2L));
    }

    @Test
    void aClientWithoutCreditClosesBothLegsTogether() {
        trade("ann", JAN, -10, 250);
        trade("ann", FEB, 10, 250);
        rig.apply(new Input.Pay("ann", "USD", -account("ann").availableMicros(), "out"));
        assertThatThrownBy(() -> buy(JAN, 10, 250)).hasMessageContaining("more");
        buy(SPREAD, 10, 0);
        assertThat(order("s").workingLots()).isEqualTo(10);
    }

    @Test
    void badLimitsAreRejected() {
        assertThatThrownBy(() -> buy(JAN, 1, 0)).hasMessageContaining("positive");
        assertThatThrownBy(() -> buy(SPREAD, 1, 13)).hasMessageContaining("too far");
        assertThatThrownBy(() -> buy(SPREAD, 1, -Long.MAX_VALUE / CENT)).isInstanceOf(BrokerException.class);
        assertThat(rig.reports().orders("ann", 10)).isEmpty();
    }

    @Test
    void aQuarterCascadesForBothSidesOfASharedAccount() {
        trade("ann", QUARTER, 2, 250);
        trade("bob", QUARTER, -1, 250);
        rig.startFile();
        List.of(JAN, FEB, MAR).forEach(month -> row("cascade", month, 1, 252));
        news(new VenueNews.Days(
                DAY + 1,
                List.of(
                        price(JAN, DAY, 240, false),
                        price(FEB, DAY, 250, false),
                        price(MAR, DAY, 266, false),
                        price(QUARTER, DAY, 252, true))));
        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 2L, FEB, 2L, MAR, 2L));
        assertThat(lots("bob")).isEqualTo(Map.of(JAN, -1L, FEB, -1L, MAR, -1L));
        assertThat(lots("house")).isEmpty();
        assertThat(account("ann").cashMicros()).isEqualTo((400_000 + 8_760) * CENT);
        assertThat(account("house").cashMicros()).isZero();
        assertThat(rig.reports().routes().getFirst().breaks()).isEmpty();
    }

    @Test
    void aCloseTriesOnceForLotsThatNoBookShows() {
        trade("ann", JAN, 3, 250);
        rig.venue("a").onArrival(_ -> rig.venue("a").book(JAN).add(Side.BUY, 249 * CENT, 2));
        rig.apply(new Input.Submit("ann", new OrderRequest("close", JAN, Side.SELL, 3, 0, "", Map.of())));
        rig.run(11_000);

        assertThat(lots("ann")).isEqualTo(Map.of(JAN, 1L));
        assertThat(order("close").averagePriceMicros()).isEqualTo(249 * CENT);
        assertThat(order("close").status()).isEqualTo(OrderView.Status.CANCELLED);
    }

    @Test
    void theHouseFillsACloseThatABookShowsButNotATryForImpliedLots() {
        rig.apply(new Input.Extended(new Change.ExitRules(true)));
        trade("ann", JAN, 3, 250);
        rig.venue("a").reject("not_enough_funds");
        rig.apply(new Input.Submit("ann", new OrderRequest("close", JAN, Side.SELL, 3, 0, "", Map.of())));
        rig.run(300);
        assertThat(sent().side()).as("the try was sent").isEqualTo(Side.SELL);
        assertThat(lots("house")).isEmpty();

        rig.venue("a").book(JAN).add(Side.BUY, 249 * CENT, 3);
        rig.run(2_000);
        assertThat(lots("house")).isEqualTo(Map.of(JAN, 3L));
        assertThat(order("close").averagePriceMicros()).isEqualTo(249 * CENT);
    }
}
