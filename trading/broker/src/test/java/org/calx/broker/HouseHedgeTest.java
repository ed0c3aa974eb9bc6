package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** A lot's scan range is 300, so that is its value at risk at 99 %, and opposite months add 40 a pair. */
class HouseHedgeTest extends FollowedVenue {
    private void inherit(long limitDollars) {
        rig.apply(new Input.Extended(new Change.Policy(limitDollars * Desk.DOLLAR, 990_000)));
        rig.apply(new Input.Pay("house", "USD", 10_000 * Desk.DOLLAR, "capital"));
        trade("ann", JAN, 10, 250);
        rig.apply(new Input.TakeOver("ann", JAN));
    }

    private List<String> breaks() {
        return rig.reports().routes().getFirst().breaks();
    }

    @Test
    void withinTheLimitNothingIsTraded() {
        inherit(3_100);
        rig.venue("a").book(JAN).add(Side.BUY, 249 * CENT, 50);
        rig.run(3_000);

        assertThat(lots("house")).isEqualTo(Map.of(JAN, 10L));
        assertThat(rig.reports().houseVarMicros()).isBetween(2_970 * Desk.DOLLAR, 3_000 * Desk.DOLLAR);
    }

    @Test
    void aHedgeThatHalfFillsRaisesABreakAndGoesOnInAnotherMonth() {
        inherit(2_000);
        rig.venue("a").book(JAN).add(Side.BUY, 249 * CENT, 4);
        rig.venue("a").onArrival(order -> rig.venue("a").book(JAN).take(Side.SELL, 249 * CENT, 2));
        rig.run(3_000);
        assertThat(lots("house")).isEqualTo(Map.of(JAN, 8L));
        assertThat(breaks()).singleElement().asString().contains("above var-limit");

        rig.venue("a").book(FEB).add(Side.BUY, 249 * CENT, 50);
        rig.run(3_000);

        // Five lots would leave 3 x 300 + 5 x 40, which is more than half of the limit.
        assertThat(lots("house")).isEqualTo(Map.of(JAN, 8L, FEB, -6L));
        assertThat(breaks()).isEmpty();
        assertThat(lots("ann")).isEmpty();
        rig.restart(0);
        assertThat(lots("house")).isEqualTo(Map.of(JAN, 8L, FEB, -6L));
    }

    @Test
    void aBidOutsideTheHousesBandIsNotHit() {
        inherit(2_000);
        rig.venue("a").book(JAN).add(Side.BUY, 230 * CENT, 50);
        rig.run(3_000);

        assertThat(lots("house")).isEqualTo(Map.of(JAN, 10L));
    }
}
