package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.clearing.ClearingVenue.DEC;
import static org.calx.acceptance.clearing.ClearingVenue.JAN;
import static org.calx.acceptance.clearing.ClearingVenue.MAKER;
import static org.calx.acceptance.clearing.ClearingVenue.SPREAD;
import static org.calx.acceptance.clearing.ClearingVenue.USD;

import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.model.MarketGuards;
import org.calx.model.Side;
import org.calx.model.TriggerPrice;
import org.junit.jupiter.api.Test;

/** An implied price stops at a leg's daily limit, so an order that rests beyond the limit does not see the spread order that it crosses. */
class StopBeyondLimitsTest {
    @Test
    void aTriggeredStopTradesWithTheSpreadOrderThatItCrossesWithOrWithoutARestart() {
        ClearingVenue running = crossed();
        ClearingVenue restarted = crossed();
        restarted.exchange.restart();

        for (ClearingVenue venue : List.of(running, restarted)) {
            venue.deposit(1, USD);
            assertThat(venue.position(1, DEC).lots()).isEqualTo(-1);
        }
        assertThat(restarted.exchange.stateDigest()).isEqualTo(running.exchange.stateDigest());
    }

    /** A stop to sell at 2.54 is entered, the limit then set to 2.53, and a spread bid of 0.04 over 2.51 offers 2.55. */
    private static ClearingVenue crossed() {
        ClearingVenue venue = new ClearingVenue();
        venue.deposit(1, 10_000 * USD);
        venue.done(venue.client.submitOrder(OrderRequest.limit(1, DEC, Side.SELL, 254, 1)
                .with(OrderTerms.NONE.withTriggerTicks(249).withTriggerPrice(TriggerPrice.MARK))));
        venue.done(venue.client.setMarketGuards(MarketGuards.none(1).withDailyLimits(120, 0, 0)));
        venue.order(MAKER, JAN, 1, 251);
        venue.order(MAKER, SPREAD, 1, 4);
        venue.done(venue.client.setMark(DEC, 2_490_000));
        return venue;
    }
}
