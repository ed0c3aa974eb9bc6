package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.maker.QuoteProtection;
import org.calx.maker.Venue;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.model.Side;
import org.calx.testkit.gateway.GatewayVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** The market maker at a venue that speaks Deribit's JSON-RPC: a gateway in this process. */
class DeribitVenueTest extends VenueConformance {

    @Override
    Counter open() {
        return new TestCounter() {
            private final HeldWire wire = wire(venue.gateway.port());

            @Override
            public Venue connect() {
                URI url = URI.create("ws://127.0.0.1:" + wire.port() + "/ws/api/v2");
                Venue port = new DeribitVenue(
                        new DeribitVenue.Access(url, GatewayVenue.KEY, GatewayVenue.SECRET), List.of("H100"));
                port.protection().limit(QuoteProtection.usual(10));
                return port;
            }

            @Override
            public void hold() {
                wire.hold();
            }

            @Override
            public void lose() {
                wire.cut();
            }

            @Override
            public void close() {
                wire.close();
                super.close();
            }
        };
    }

    /** The gateway takes the account's four channels and two more, for the futures; the account has a bid that is not the maker's. */
    @Test
    void aGatewayWithFewChannelsAndAnOwnersOrderAreRespected() {
        try (GatewayVenue venue =
                new GatewayVenue(config -> config.withLimits(config.limits().withMaxSubscriptions(6)))) {
            venue.startClockAtFirstDay();
            venue.listOptions();
            venue.done(
                    venue.operator.submitOrder(OrderRequest.limit(GatewayVenue.TRADER_ACCOUNT, 1, Side.BUY, 250, 1)));
            venue.awaitGateway();
            URI url = URI.create("ws://127.0.0.1:" + venue.gateway.port() + "/ws/api/v2");
            try (Venue port = new DeribitVenue(
                    new DeribitVenue.Access(url, GatewayVenue.KEY, GatewayVenue.SECRET), List.of("H100"))) {
                PortCounter.until(() -> port.poll(System.nanoTime()), () -> port.begin(System.nanoTime()));
                PortCounter.until(
                        () -> port.poll(System.nanoTime()),
                        () -> port.isReady() && port.takeFutures(0).months().size() == 2);
                assertThat(port.notices())
                        .singleElement()
                        .asString()
                        .startsWith("2 instruments, such as H100-31DEC26-2d5");
                VenueMirror mirror = new VenueMirror(Detail.ORDERS);
                venue.tell(mirror);
                assertThat(mirror.accounts().get(GatewayVenue.TRADER_ACCOUNT).openOrders())
                        .hasSize(1);
            }
        }
    }

    static HeldWire wire(int port) {
        try {
            return new HeldWire(port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
