package org.calx.app.operate;

import java.time.Duration;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.model.VenueLimits;
import org.calx.operations.manual.OperatorClient;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** An operator's way to the log, which needs no gateway. */
public final class VenueConnection implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final AutoCloseable lock;
    private final AutoCloseable driver;
    private final AeronEndpoint endpoint;
    private final ExchangeClient client;
    private final OperatorClient operator;

    private VenueConnection(
            VenueAccess access,
            AutoCloseable lock,
            AutoCloseable driver,
            Function<ExchangeClient, OperatorClient> opening) {
        this.lock = lock;
        this.driver = driver;
        endpoint = access.endpoint(driver);
        long after = endpoint.archives().isEmpty() ? 0 : AeronExchangeClient.lastRecordedEvent(endpoint, PATIENCE);
        client = AeronExchangeClient.connect(endpoint, access.sender(), access.key(), after);
        try {
            operator = opening.apply(client);
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Connects and reads what there is but accounts and orders. */
    public static VenueConnection open(VenueAccess access) {
        return open(access, Detail.LISTINGS);
    }

    /** Connects and reads what there is, in this detail. */
    public static VenueConnection open(VenueAccess access, Detail detail) {
        return open(access, client -> OperatorClient.open(client, new VenueMirror(detail)));
    }

    /** Connects, opens the venue with these limits if it is new, and reads it with its accounts. */
    public static VenueConnection opening(VenueAccess access, VenueLimits limits) {
        return open(access, client -> OperatorClient.open(client, new VenueMirror(Detail.ACCOUNTS), limits));
    }

    private static VenueConnection open(VenueAccess access, Function<ExchangeClient, OperatorClient> opening) {
        AutoCloseable lock = access.lock();
        AutoCloseable driver = null;
        try {
            driver = access.driver();
            return new VenueConnection(access, lock, driver, opening);
        } catch (RuntimeException e) {
            CloseHelper.quietCloseAll(driver, lock);
            throw e;
        }
    }

    /** Knows the venue and sends commands. */
    public OperatorClient operator() {
        return operator;
    }

    /** A feed of the recorded events after a number. */
    public EventFeed recording(long after) {
        return AeronExchangeClient.feed(endpoint, after);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(client, driver, lock);
    }
}
