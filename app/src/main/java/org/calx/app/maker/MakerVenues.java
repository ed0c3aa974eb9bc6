package org.calx.app.maker;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.ExchangeClient;
import org.calx.app.config.MakerFile;
import org.calx.cluster.ClientDriver;
import org.calx.maker.CalxVenue;
import org.calx.maker.Venue;
import org.calx.maker.VenueDoor;
import org.calx.maker.page.DutyState;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** Connects a maker to the venue that its file names: a cluster of this exchange, or one elsewhere. */
final class MakerVenues implements AutoCloseable {
    private static final Duration MEMBER_PATIENCE = Duration.ofMinutes(2);

    /** A venue for one life of a maker. @param duties what the account still owes today */
    record Connected(Venue venue, Supplier<List<DutyState>> duties) implements AutoCloseable {
        @Override
        public void close() {
            venue.close();
        }
    }

    private final MakerFile config;
    private final ClientDriver driver;

    /** Ready to connect. */
    MakerVenues(MakerFile config) {
        this.config = config;
        driver = config.elsewhere().isPresent() ? null : ClientDriver.start(config.idle());
    }

    /** A connection that has sent nothing. @param standsBy whether it waits until no other process works as its sender */
    Connected connect(boolean standsBy) {
        return config.elsewhere().map(this::connectElsewhere).orElseGet(() -> connectHere(standsBy));
    }

    private Connected connectElsewhere(VenueDoor door) {
        Venue venue = door.open(config.settings().products());
        venue.protection().limit(config.protection());
        return new Connected(venue, List::of);
    }

    /** A participant cannot ask for a state image, so it reads what is recorded from the beginning, where there is one. */
    private Connected connectHere(boolean standsBy) {
        AeronEndpoint endpoint = driver.endpoint(config.members(), config.host());
        long first = AeronExchangeClient.firstRecordedEvent(endpoint, MEMBER_PATIENCE);
        ExchangeClient client = AeronExchangeClient.connect(endpoint, config.sender(), null, first - 1);
        VenueMirror mirror = new VenueMirror(Detail.ORDERS);
        client.addReader(mirror);
        CalxVenue venue = new CalxVenue(
                client, mirror, config.account(), config.settings().products(), config.protection());
        if (config.recordsFlow()) {
            venue.keepFlow();
        }
        if (standsBy) {
            venue.standBy(AeronExchangeClient.lastRecordedEvent(endpoint, MEMBER_PATIENCE));
        }
        return new Connected(venue, () -> DutyState.of(mirror, config.account()));
    }

    @Override
    public void close() {
        if (driver != null) {
            driver.close();
        }
    }
}
