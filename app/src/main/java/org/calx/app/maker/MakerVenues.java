package org.calx.app.maker;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.MakerFile;
import org.calx.app.config.PortSection;
import org.calx.maker.CalxVenue;
import org.calx.maker.Venue;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.maker.internal.hardware.OrderGate;
import org.calx.maker.page.DutyState;
import org.calx.maker.port.DutyPort;
import org.calx.maker.port.Port;
import org.calx.maker.port.Tap;
import org.calx.maker.port.WireRecorder;
import org.calx.service.ClusterConnection;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** Connects a maker to the venue that its file names: a cluster of this exchange, or one elsewhere. */
final class MakerVenues implements AutoCloseable {
    /** A venue for one life of a maker. @param duties what the account still owes today */
    record Connected(Venue venue, Supplier<List<DutyState>> duties) implements AutoCloseable {
        @Override
        public void close() {
            venue.close();
        }
    }

    private final MakerFile config;
    private final Optional<OrderGate> gate;
    private final Consumer<String> printer;
    private final ClusterConnection connection;

    /** Ready to connect. @param printer takes lines for people @param stopping ends the wait for the cluster */
    MakerVenues(MakerFile config, Optional<OrderGate> gate, Consumer<String> printer, BooleanSupplier stopping) {
        this.printer = printer;
        this.config = config;
        this.gate = gate;
        connection = config.elsewhere().isPresent()
                ? null
                : ClusterConnection.open(config.members(), config.host(), config.idle(), stopping);
    }

    /** A port to the venue elsewhere that has sent nothing. */
    Port open() {
        PortSection section = config.port().orElseThrow();
        List<String> products = config.settings().products();
        Port port = section.wire()
                .map(shelf -> WireRecorder.open(section.door(), products, shelf, printer))
                .or(() -> gate.map(each -> ((DeribitVenue.Access) section.door()).openBehind(each, products)))
                .orElseGet(() -> section.door().open(products, Tap.NONE));
        port.protection().limit(config.protection());
        return port;
    }

    /** That port with its duties, which count from now on. */
    Connected connectElsewhere(Port port) {
        DutyPort dutiful = new DutyPort(port, config.port().orElseThrow().duties());
        return new Connected(dutiful, () -> dutiful.days().entrySet().stream()
                .map(day -> DutyState.of(day.getKey(), day.getValue()))
                .toList());
    }

    /**
     * A connection to this exchange that has sent nothing. A participant cannot ask for a state image, so it reads what is recorded from the
     * beginning, where there is one.
     *
     * @param standsBy whether it waits until no other process works as its sender
     */
    Connected connectHere(boolean standsBy) {
        ExchangeClient client = connection.client(config.sender(), null, connection.firstEvent() - 1);
        VenueMirror mirror = new VenueMirror(Detail.ORDERS);
        client.addReader(mirror);
        CalxVenue venue = new CalxVenue(
                client, mirror, config.account(), config.settings().products(), config.protection());
        if (standsBy) {
            venue.standBy(connection.recentEvent());
        }
        return new Connected(venue, () -> DutyState.of(mirror, config.account()));
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
        }
    }
}
