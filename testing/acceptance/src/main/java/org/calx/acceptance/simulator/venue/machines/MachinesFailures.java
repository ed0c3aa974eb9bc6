package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.KnownFailure;

/** The compute market's known failures. The fix of one deletes it here. */
final class MachinesFailures {
    static final List<KnownFailure> ALL = List.of(
            KnownFailure.of(
                    "A firm contract ends its buyer's jobs and deletes their working folder after each month",
                    JobWatch.CUT_BETWEEN_LEASES,
                    "contract"),
            KnownFailure.of(
                    "A job ends with its lease, although its owner has the next hours of the same node",
                    JobWatch.CUT_BETWEEN_LEASES,
                    "rentals"),
            KnownFailure.of(
                    "A job that names no lease rents new machines while its owner's paid ones are idle",
                    JobWatch.IDLE_HOURS,
                    "no-lease-named"),
            KnownFailure.of(
                    "A job fails when its node reboots or is repaired, instead of starting again from its checkpoint",
                    JobWatch.NOT_RESTARTED,
                    "same-node"),
            KnownFailure.of(
                    "A provider is not paid for hours that it could not report during a long outage of the venue",
                    DeliveredHours.UNPAID,
                    History.LONG_OUTAGE),
            KnownFailure.of(
                    "A contract's provider pays damages for hours that it delivered during a long outage of the venue",
                    ContractWatch.BLAMELESS,
                    History.LONG_OUTAGE),
            KnownFailure.of(
                    "A contract's provider pays damages for a lease that the venue was not there to start",
                    ContractWatch.BLAMELESS,
                    ContractWatch.MISSED_START),
            KnownFailure.of(
                    "A provider is not paid for hours whose reports the venue has confirmed and then lost",
                    DeliveredHours.UNPAID,
                    History.LOST_HISTORY),
            KnownFailure.of(
                    "A contract's provider pays damages for hours whose reports the venue has lost",
                    ContractWatch.BLAMELESS,
                    History.LOST_HISTORY),
            KnownFailure.of(
                    "An instance that could not renew while the venue was away stays stopped afterwards",
                    InstanceWatch.STOPPED,
                    InstanceWatch.VENUE_AWAY));

    private MachinesFailures() {}
}
