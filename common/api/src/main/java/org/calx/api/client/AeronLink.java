package org.calx.api.client;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.calx.api.client.internal.RunningClock;

/**
 * A program's connection to a media driver, opened when it is first needed and opened again after the driver was
 * replaced. One for each client.
 */
final class AeronLink implements AutoCloseable {
    private static final long DRIVER_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    /** A driver in this process is never gone, however long the process was paused or starved. */
    private static final long OWN_DRIVER_TIMEOUT_MS = TimeUnit.DAYS.toMillis(30);
    /** Aeron unmaps a closed stream after this long, and a reader that is still inside it then crashes the process. */
    private static final long LINGER_NS = TimeUnit.MINUTES.toNanos(2);

    private final AeronEndpoint endpoint;
    private final HostedNode host;
    private HostedNode.Driver shared;
    private Aeron aeron;
    private long lastHeartbeatMs;

    AeronLink(AeronEndpoint endpoint) {
        this(endpoint, HostedNode.at(endpoint));
    }

    /** @param host the node if it runs in this process, else null */
    AeronLink(AeronEndpoint endpoint, HostedNode host) {
        this.endpoint = endpoint;
        this.host = host;
    }

    /** The settings of every connection to a driver. */
    static Aeron.Context context(String directory, boolean isOwnDriver) {
        return new Aeron.Context()
                .aeronDirectoryName(directory)
                .driverTimeoutMs(isOwnDriver ? OWN_DRIVER_TIMEOUT_MS : DRIVER_TIMEOUT_MS)
                .nanoClock(new RunningClock(System::nanoTime))
                .resourceLingerDurationNs(LINGER_NS)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(AeronLink::onError)
                .clientName("calx-client");
    }

    /** @return null unless the node runs in this process */
    HostedNode host() {
        return host;
    }

    /** Whether the node in this process has stopped since {@link #aeron} was last called. Close what that gave before calling it again. */
    boolean isOutdated() {
        return shared != null && !shared.isCurrent();
    }

    /** How the archive beside the media driver is reached. */
    synchronized AeronArchive.Context localArchive() {
        AeronArchive.Context context = EventStream.localArchive().aeron(aeron());
        return shared == null ? context : context.idleStrategy(shared);
    }

    /** Waits a moment for the archive. */
    void idle() {
        if (shared != null) {
            shared.idle();
        } else if (endpoint.archives().isEmpty()) {
            Thread.yield();
        } else {
            LockSupport.parkNanos(EventStream.REMOTE_POLL_NS);
        }
    }

    AeronEndpoint endpoint() {
        return endpoint;
    }

    /** The connection. @throws RuntimeException if there is no driver, or it is not known yet whether there is; try again */
    synchronized Aeron aeron() {
        if (host != null) {
            if (shared == null || isOutdated()) {
                close();
                shared = host.acquire();
            }
            return shared.aeron();
        }
        if (aeron == null || aeron.isClosed()) {
            // A client of remote nodes has started a driver of its own.
            boolean isOwnDriver = !endpoint.archives().isEmpty();
            aeron = Aeron.connect(
                    context(endpoint.aeronDirectory(), isOwnDriver).epochClock(requireDriver()));
        }
        return aeron;
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietClose(aeron);
        if (shared != null) {
            shared.release();
            shared = null;
        }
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
