package org.calx.acceptance.maker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import org.calx.maker.Venue;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.testkit.gateway.GatewayVenue;

/** The market maker at a venue that speaks Deribit's JSON-RPC: a gateway in this process. */
class DeribitVenueTest extends VenueConformance {

    @Override
    Counter open() {
        return new TestCounter() {
            private final HeldWire wire = wire(venue.gateway.port());

            @Override
            public Venue connect() {
                URI url = URI.create("ws://127.0.0.1:" + wire.port() + "/ws/api/v2");
                return new DeribitVenue(
                        new DeribitVenue.Access(url, GatewayVenue.KEY, GatewayVenue.SECRET), List.of("H100"));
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

    private static HeldWire wire(int port) {
        try {
            return new HeldWire(port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
