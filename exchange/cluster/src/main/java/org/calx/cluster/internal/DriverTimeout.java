package org.calx.cluster.internal;

import io.aeron.CommonContext;
import java.time.Duration;

/** How long the parts of a node wait for their own media driver, which only a pause of the whole process can silence. */
public final class DriverTimeout {
    private static final Duration NEVER = Duration.ofDays(30);

    private DriverTimeout() {}

    /** Aeron reads this setting once, so call it before the first use of Aeron in a process that will run a node. */
    public static void disable() {
        System.getProperties().putIfAbsent(CommonContext.DRIVER_TIMEOUT_PROP_NAME, Long.toString(NEVER.toMillis()));
    }
}
