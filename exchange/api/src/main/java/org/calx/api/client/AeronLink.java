package org.calx.api.client;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import java.io.File;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * A program's connection to a media driver, opened when it is first needed and opened again after the driver was
 * replaced. One for each client.
 */
final class AeronLink implements AutoCloseable {
    private static final long DRIVER_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private final AeronEndpoint endpoint;
    private Aeron aeron;
    private long lastHeartbeatMs;

    AeronLink(AeronEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    AeronEndpoint endpoint() {
        return endpoint;
    }

    /** The connection. @throws RuntimeException if there is no driver, or it is not known yet whether there is; try again */
    synchronized Aeron aeron() {
        if (aeron == null || aeron.isClosed()) {
            aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(endpoint.aeronDirectory())
                    .driverTimeoutMs(DRIVER_TIMEOUT_MS)
                    .epochClock(requireDriver())
                    .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                    .errorHandler(AeronLink::onError)
                    .clientName("calx-client"));
        }
        return aeron;
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietClose(aeron);
    }

    /** A driver is there if its last heartbeat is new by this machine's clock, or, when that was set, newer than at the last try. */
    private DriverClock requireDriver() {
        DriverClock clock = DriverClock.of(new File(endpoint.aeronDirectory()));
        long heartbeatMs = clock.heartbeatMs();
        long ageMs = TimeUnit.NANOSECONDS.toMillis(WallClock.epochNs()) - heartbeatMs;
        boolean hasMoved = lastHeartbeatMs > 0 && heartbeatMs > lastHeartbeatMs;
        lastHeartbeatMs = heartbeatMs;
        if (heartbeatMs <= 0 || Math.abs(ageMs) > DRIVER_TIMEOUT_MS && !hasMoved) {
            throw new IllegalStateException("no node is running at " + endpoint.aeronDirectory());
        }
        return clock;
    }

    private static void onError(Throwable error) {
        System.getLogger("org.calx.api.client").log(System.Logger.Level.DEBUG, "media driver connection", error);
    }
}
