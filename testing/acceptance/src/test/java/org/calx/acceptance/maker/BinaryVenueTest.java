package org.calx.acceptance.maker;

import java.net.URI;
import java.util.List;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.maker.Venue;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.testkit.gateway.GatewayVenue;

/** The market maker with its orders on a gateway's binary port. Only that connection is held and cut. */
class BinaryVenueTest extends VenueConformance {
    @Override
    Counter open() {
        BinaryServer binary = BinaryServer.open(BinarySettings.local(0));
        return new TestCounter(new GatewayVenue(config -> config, binary)) {
            private final HeldWire wire = DeribitVenueTest.wire(binary.address().port());

            @Override
            public Venue connect() {
                URI url = Gateway.pack(
                        List.of(URI.create("ws://127.0.0.1:" + venue.gateway.port() + "/ws/api/v2")),
                        List.of("127.0.0.1:" + wire.port()));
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
}
