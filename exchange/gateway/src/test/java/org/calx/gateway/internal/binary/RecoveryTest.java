package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.sdk.BinaryEndpoint;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

/** The orders have no client order ids, so only the session's sequences keep them from being entered twice. */
class RecoveryTest {
    @Test
    void answersLostOnTheWayBackAreReplayedByTheSameGatewayOrAnother() throws IOException {
        try (BinaryVenue venue = new BinaryVenue();
                Cable toFirst = new Cable(venue.first);
                Cable toSecond = new Cable(venue.second(0));
                Trader trader = new Trader(
                        BinaryEndpoint.of(toFirst.address(), toSecond.address(), toSecond.address()),
                        Trader.logon(1))) {
            trader.awaitLogon();
            for (Cable cable : List.of(toFirst, toSecond)) {
                int before = venue.traderPrices().size();
                trader.lines.clear();
                cable.losesAnswers = true;
                trader.bid(240, 1).triggerTicks(1);
                trader.client.send();
                trader.sendBid(250, 2);
                Poll.until("the order is entered", () -> venue.traderPrices().size() > before);
                venue.makerOrder(org.calx.model.Side.SELL, 250, 2);
                int disconnects = trader.disconnects;
                cable.cut();
                trader.until("it notices", () -> trader.disconnects > disconnects);
                cable.losesAnswers = false;
                trader.answer(trader.sendBid(241, 1));
                assertThat(trader.lines)
                        .containsExactly(
                                "accepted BUY 2 at 250",
                                "applied",
                                "MAKER BUY 2 at 250, 0 left",
                                "10040 NOT_APPLIED: the previous gateway rejected it",
                                "accepted BUY 1 at 241",
                                "applied");
            }
            assertThat(venue.traderPrices()).containsExactly(250L, 241L, 250L, 241L);
        }
    }

    @Test
    void aGatewayThatWasCutOffEntersNothingWhenItReturns() throws IOException {
        try (BinaryVenue venue = new BinaryVenue();
                Cable cable = new Cable(venue.first)) {
            TestGateway second = venue.second(0);
            try (Trader trader = new Trader(BinaryEndpoint.of(cable.address(), second.address()), Trader.logon(1))) {
                long orderId = trader.awaitLogon().rest(240, 1);
                venue.first.losesCommands = true;
                venue.first.holdsEvents = true;
                trader.sendBid(241, 1);
                trader.client.amendOrder().orderId(orderId).priceTicks(242).quantityLots(1);
                long amend = trader.client.send();
                trader.client.flush();
                // Both requests and a renewal of the lease, or on a stalled machine only the renewal.
                long leaseEndNs = System.nanoTime() + Lease.DURATION_NS;
                Poll.until(
                        "it holds them",
                        () -> venue.first.client.unanswered() >= 3 || System.nanoTime() - leaseEndNs > 0);

                int notes = notes(venue);
                cable.cut();
                trader.until("the second gateway has claimed the session", () -> notes(venue) > notes);
                assertThat(trader.client.isLoggedOn()).isFalse();
                long claim = venue.lastEventSequence();
                Poll.until("it has read its claim", () -> second.client.lastEventSequence() >= claim);
                venue.first.skip(Lease.TAKEOVER_NS);
                second.skip(Lease.TAKEOVER_NS);
                assertThat(trader.answer(amend)).isEqualTo("applied");
                trader.client.amendOrder().orderId(orderId).priceTicks(243).quantityLots(1);
                trader.call();

                venue.first.losesCommands = false;
                venue.first.holdsEvents = false;
                Poll.until("all its commands are answered", () -> venue.first.client.unanswered() == 0);
                trader.rest(244, 1);
                assertThat(venue.traderPrices()).containsExactly(240L, 241L, 244L);
                assertThat(venue.events(ExchangeEvent.OrderAmended.class))
                        .extracting(ExchangeEvent.OrderAmended::priceTicks)
                        .containsExactly(242L, 243L);
                assertThat(trader.answers.values()).containsOnly("applied");
            }
        }
    }

    private static int notes(BinaryVenue venue) {
        return venue.events(ExchangeEvent.BatchNoted.class).size();
    }

    @Test
    void aRequestThatMissesItsLeaseIsRejectedAndACancelIsNot() {
        try (BinaryVenue venue = new BinaryVenue();
                Trader trader = venue.trader()) {
            long orderId = trader.rest(240, 1);
            venue.first.losesCommands = true;
            long order = trader.sendBid(241, 1);
            trader.client.cancelOrder().orderId(orderId);
            long cancel = trader.client.send();
            trader.client.flush();
            long leaseEndNs = System.nanoTime() + Lease.DURATION_NS;
            Poll.until(
                    "it holds them", () -> venue.first.client.unanswered() >= 3 || System.nanoTime() - leaseEndNs > 0);
            boolean wasTaken = venue.first.client.unanswered() >= 3;
            venue.first.skip(Lease.DURATION_NS);
            venue.first.losesCommands = false;
            assertThat(trader.answer(cancel)).isEqualTo("applied");
            assertThat(trader.answer(order)).startsWith(wasTaken ? "10040 NOT_APPLIED" : "applied");
            assertThat(venue.traderPrices()).hasSize(wasTaken ? 1 : 2);
        }
    }

    @Test
    void aLaterRunResumesItsSessionAndReplacesTheEarlierOne() {
        try (BinaryVenue venue = new BinaryVenue();
                Trader earlier = venue.trader()) {
            long sequence = earlier.client.sequence();
            earlier.rest(240, 1);
            try (Trader later = new Trader(
                    BinaryEndpoint.of(venue.second(0).address()),
                    Trader.logon(1).after(sequence))) {
                assertThat(later.awaitLogon().lines).containsExactly("accepted BUY 1 at 240", "applied");
                assertThat(later.sendBid(241, 1)).isEqualTo(2);
                assertThatThrownBy(() -> earlier.until("it is logged out", () -> false))
                        .hasMessageContaining("REPLACED");
            }
        }
    }

    @Test
    void aGatewayWithoutTheHistorySaysSoAndGivesTheOpenOrders() {
        try (BinaryVenue venue = new BinaryVenue();
                Trader earlier = venue.trader()) {
            earlier.rest(240, 1);
            long sequence = earlier.client.sequence();
            venue.makerOrder(org.calx.model.Side.SELL, 260, 1);
            TestGateway late = venue.second(venue.lastEventSequence());
            try (Trader later = new Trader(
                    BinaryEndpoint.of(late.address()), Trader.logon(1).after(sequence))) {
                assertThat(later.awaitLogon().lines).containsExactly("reset", "open BUY 1 at 240");
                assertThat(later.disconnects).isPositive();
                later.rest(241, 1);
            }
        }
    }
}
