package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.KnownFailure;

/** The compute market's known failures. The fix of one deletes it here. */
final class MachinesFailures {
    static final List<KnownFailure> ALL = List.of(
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
                    History.LOST_HISTORY));

    private MachinesFailures() {}
}
