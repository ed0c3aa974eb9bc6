package org.calx.grid.market.leases;

import org.calx.grid.state.Lease;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Notifier;
import org.calx.service.account.Notice;

/** Notifies the holder of paid hours as soon as their machines fail without a spare, whether or not anything runs on them. */
public record FailureNotices(GridClock clock, Notifier notifier) {
    /** A shorter fault is usually a previous tenant that is still being stopped. */
    private static final long MIN_FAULT_S = 120;

    /** Call it after each attempt to repair a lease. */
    public void review(Lease lease) {
        long nowS = clock.nowS();
        boolean hasFailed = lease.fault != null && nowS - lease.faultS >= MIN_FAULT_S
                || lease.current(nowS).stream().anyMatch(placement -> placement.node.isDown());
        if (lease.origin != Lease.Origin.JOB && hasFailed != lease.isFailureNotified) {
            lease.markFailureNotified(hasFailed);
            if (hasFailed) {
                Notice notice =
                        Notice.of(Notice.Topic.RENTAL_ENDING).about(lease.id).inState("machines_failed");
                notifier.add(lease.holder(), "lease " + lease.id + " failed " + nowS, notice);
            }
        }
    }
}
