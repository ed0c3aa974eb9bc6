package org.calx.core.engine;

import org.calx.model.ClearingOrder.RaiseLimits;
import org.calx.model.RejectReason;
import org.calx.model.VenueLimits;

/**
 * Raises a venue's limits. No table grows in place: when the command has ended, {@link Exchange} restores its own snapshot into larger
 * tables ({@code docs/design/core.md}).
 */
final class Growth {
    /** A venue of this size replaces the old one for a moment, so that the heap never holds the old and the new tables together. */
    static final VenueLimits PLACEHOLDER = new VenueLimits(1, 1, 1, 1, 1, 2, 2);

    private final Venue venue;
    private VenueLimits pending;

    Growth(Venue venue) {
        this.venue = venue;
    }

    /** Emits {@code limitsRaised}, or returns why not. */
    RejectReason raise(RaiseLimits command) {
        VenueLimits wanted = command.applyTo(venue.limits);
        if (!venue.limits.canRiseTo(wanted)) {
            return RejectReason.INVALID_PARAMETER;
        }
        pending = wanted;
        venue.events.limitsRaised(wanted);
        return RejectReason.NONE;
    }

    /** Whether the current command has raised the limits. */
    boolean isPending() {
        return pending != null;
    }

    /** The limits that hold from the next command on. */
    VenueLimits limits() {
        return isPending() ? pending : venue.limits;
    }
}
