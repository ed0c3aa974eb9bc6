package org.calx.app.operate;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.calx.api.event.ExchangeEvent.ApprovalsCounted;
import org.calx.operations.manual.StatusQuery;
import org.calx.operations.manual.VenueStatus;
import org.calx.view.VenueMirror;

/** Tells of a proposal whom it waits for, and until when. */
public final class WaitingText {
    private WaitingText() {}

    /**
     * What is said to the operator who has just made a proposal.
     *
     * @param number the exchange's number of it
     * @param verb what the other one does, such as {@code order}
     */
    public static String of(VenueMirror venue, long number, String verb) {
        ApprovalsCounted ballot = venue.senders().ballot(number).orElse(null);
        if (ballot != null) {
            return "proposal " + number + " has " + ballot.approvals() + " of " + ballot.quorum() + " approvals"
                    + (ballot.lockedUntilNs() == 0
                            ? ""
                            : "; approve it again to execute it from "
                                    + Instant.EPOCH
                                            .plusNanos(ballot.lockedUntilNs())
                                            .truncatedTo(ChronoUnit.SECONDS));
        }
        return "proposal " + number + ": another operator must " + verb + " the same"
                + StatusQuery.proposal(venue, number).map(WaitingText::who).orElse("");
    }

    /** The same for everybody who may run the venue. */
    static String of(VenueStatus.Proposal proposal) {
        return "proposal " + proposal.number() + ": another operator must order the same" + who(proposal) + "; sender "
                + proposal.proposedBy() + " has ordered "
                + (proposal.order().isEmpty() ? proposal.privilege() : proposal.order());
    }

    private static String who(VenueStatus.Proposal proposal) {
        List<Integer> others = proposal.waitsFor();
        return " before " + proposal.until().truncatedTo(ChronoUnit.SECONDS)
                + (others.isEmpty()
                        ? ""
                        : others.stream().map(id -> "sender " + id).collect(Collectors.joining(" or ", " (", ")")));
    }
}
