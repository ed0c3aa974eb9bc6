package org.calx.cluster;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.SteadyClock;

/** What a leader stamps its entries of the log with, nanoseconds: never less than before, whatever happens to the machine's clock. */
final class LogTimestamps implements ClusterClock {
    private final SteadyClock clock = new SteadyClock();

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        return clock.timeNs();
    }
}
