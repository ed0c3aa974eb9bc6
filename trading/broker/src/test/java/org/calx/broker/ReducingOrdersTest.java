package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.core.Input;
import org.calx.broker.internal.VenueNews;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Orders that need no credit because they close or hedge a position. */
class ReducingOrdersTest extends FollowedVenue {
    private String submit(String client, String symbol, long lots, long cents, Map<String, String> parameters) {
        String id = "o" + ++lastId;
        Side side = lots > 0 ? Side.BUY : Side.SELL;
        rig.apply(new Input.Submit(
                client, new OrderRequest(id, symbol, side, Math.abs(lots), cents * CENT, "", parameters)));
        rig.run(200);
        return id;
    }

    private String state(String client, String id) {
        OrderView order = rig.reports().detail(client, id).order();
        return (order.status() + " " + order.reason()).strip();
    }

    @Test
    void aClosingOrderEndsWhenThePositionIsTooSmallForIt() {
        trade("ann", JAN, 5, 250);
        String older = submit("ann", JAN, -2, 260, Map.of("position_effect", "close"));
        String newer = submit("ann", JAN, -3, 261, Map.of("position_effect", "close"));
        submit("ann", JAN, -1, 270, Map.of());
        assertThat(state("ann", newer)).isEqualTo("OPEN");
        trade("ann", JAN, -2, 250);
        rig.run(200);
        assertThat(state("ann", older)).isEqualTo("OPEN");
        assertThat(state("ann", newer)).startsWith("CANCELLED").contains("too few lots");
    }

    @Test
    void aReducingOrderNeedsCreditOnceACloseOutHasTakenThePosition() {
        trade("ann", JAN, 12, 250);
        trade("bob", FEB, 4, 250);
        row(VenueNews.Row.OWN_TRADE, JAN, 12, 250);
        row(VenueNews.Row.OWN_TRADE, FEB, 4, 250);
        String anns = submit("ann", JAN, -12, 260, Map.of());
        String bobs = submit("bob", FEB, -4, 260, Map.of());
        // Ann keeps 4,000 - 12 x 219, and 12 short lots would need 12 x (300 - 73).
        row("position_move", JAN, 0, 220);
        row("position_move", FEB, 0, 250);
        rig.run(300);
        assertThat(state("ann", anns)).startsWith("CANCELLED").contains("needs 1352");
        assertThat(state("bob", bobs)).isEqualTo("OPEN");
    }

    @Test
    void aClientWithAMarginCallMayHedgeButNotTwice() {
        trade("ann", FEB, 12, 250);
        mark(FEB, 240);
        String put = submit("ann", PUT, 12, 10, Map.of());
        news(new VenueNews.Days(DAY + 1, List.of(price(FEB, DAY, 240, false))));
        rig.run(300);
        assertThat(rig.reports().marginCalls()).hasSize(1);
        assertThat(state("ann", put)).isEqualTo("OPEN");
        assertThatThrownBy(() -> trade("ann", JAN, -12, 250)).hasMessageContaining("needs");
        rig.venue("a").book(PUT).take(Side.SELL, 10 * CENT, 12);
        rig.run(300);
        assertThat(account("ann").marginMicros()).isEqualTo(12 * (60 + 40) * Desk.DOLLAR);
        assertThat(rig.reports().marginCalls()).isEmpty();
    }

    @Test
    void aHedgeWithoutCreditEndsWithWhatItHedges() {
        trade("ann", FEB, 12, 250);
        mark(FEB, 240);
        assertThatThrownBy(() -> trade("ann", JAN, -30, 250)).hasMessageContaining("needs");
        String hedge = submit("ann", JAN, -12, 250, Map.of());
        assertThat(state("ann", hedge)).isEqualTo("OPEN");
        trade("ann", FEB, -12, 240);
        rig.run(200);
        assertThat(state("ann", hedge)).startsWith("CANCELLED");
    }

    @Test
    void aSpreadWithoutCreditIsClosedLotByLot() {
        trade("ann", JAN, 3, 250);
        trade("ann", FEB, -3, 250);
        rig.apply(new Input.Pay("ann", "USD", -3_880 * Desk.DOLLAR, "all that is free"));
        assertThatThrownBy(() -> trade("ann", JAN, -3, 250)).hasMessageContaining("needs");
        trade("ann", JAN, -1, 250);
        assertThatThrownBy(() -> trade("ann", JAN, -1, 250)).hasMessageContaining("needs");
        trade("ann", FEB, 1, 250);
        for (int lot = 0; lot < 2; lot++) {
            trade("ann", FEB, 1, 250);
            trade("ann", JAN, -1, 250);
        }
        assertThat(lots("ann")).isEmpty();
    }
}
