package org.calx.gateway.internal.order;

import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.model.ProtocolVersion;
import org.calx.view.VenueMirror;

/** Turns the deadline that a client states into the one that the exchange checks. Allocates nothing. */
public final class Deadlines {
    /** The deadline for the exchange of a request that states none. */
    public static final long NONE = 0;

    /** A log time that is always in the past. */
    public static final long PASSED_NS = 1;

    /** Keeps the sum with log time from overflowing. */
    private static final long MAX_REMAINING_NS = TimeUnit.DAYS.toNanos(365);

    private Deadlines() {}

    /**
     * Checks that a stated deadline is a time, and that the venue can enforce it.
     *
     * @param statedNs nanoseconds since 1970
     * @return why the request must be rejected, or null
     */
    public static OrderProblem check(long statedNs, VenueMirror mirror) {
        if (mirror.venue().protocolVersion() < ProtocolVersion.THIN_VENUE.number()) {
            return OrderProblem.DEADLINE_IS_LATER;
        }
        return statedNs > 0 ? null : OrderProblem.DEADLINE_IS_NO_TIME;
    }

    /**
     * A deadline in log time, which can differ from the gateway's clock by any amount. A request that is late already goes to the
     * exchange too, which alone knows whether it repeats an accepted order.
     *
     * @param statedNs nanoseconds since 1970 by the gateway's clock, which {@link #check} has accepted
     */
    public static long toLogNs(long statedNs, VenueMirror mirror) {
        long remainingNs = statedNs - TimeUnit.MILLISECONDS.toNanos(Environment.currentTimeMillis());
        return remainingNs <= 0 ? PASSED_NS : mirror.estimatedLogNs() + Math.min(remainingNs, MAX_REMAINING_NS);
    }
}
