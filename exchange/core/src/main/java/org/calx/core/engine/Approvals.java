package org.calx.core.engine;

import org.calx.core.authority.Proposal;
import org.calx.core.authority.Proposals;
import org.calx.model.OperatorCommand;
import org.calx.model.ProposalStatus;
import org.calx.model.ProposalTerms;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;

/**
 * Counts the operators behind a command. One person's command passes at once; one that needs two waits as a proposal until
 * another operator orders exactly the same. As long as the venue has a single operator, one is enough. {@link Governance} can ask for more.
 */
final class Approvals {
    private static final int TWO = 2;

    private final Venue venue;
    private final Proposals proposals;
    private long waitingId;

    Approvals(Venue venue) {
        this.venue = venue;
        proposals = venue.proposals;
    }

    /**
     * Takes an order in.
     *
     * @return {@link RejectReason#NONE} if it may be carried out now or waits: see {@link #waitingId()}
     */
    RejectReason admit(Sender sender, OperatorCommand command, long nowNs) {
        waitingId = 0;
        if (sender.isOperator() && venue.governance.covers(command)) {
            return admitGoverned(sender, (OperatorCommand.Proposable) command, nowNs);
        }
        // A service has such a privilege only if two operators have granted it.
        if (command.privilege().people() < TWO || !sender.isOperator() || venue.senders.operators() < TWO) {
            return RejectReason.NONE;
        }
        expire(nowNs);
        Proposal same = proposals.find(command);
        if (same == null) {
            return propose(sender, (OperatorCommand.Proposable) command, nowNs);
        }
        if (same.proposerSenderId() == sender.senderId()) {
            return RejectReason.SECOND_OPERATOR_NEEDED;
        }
        proposals.remove(same);
        tell(same, sender.senderId(), ProposalStatus.APPROVED);
        return RejectReason.NONE;
    }

    private RejectReason admitGoverned(Sender sender, OperatorCommand.Proposable command, long nowNs) {
        Governance governance = venue.governance;
        if (!governance.isWithinBounds(command)) {
            return RejectReason.CHANGE_OUT_OF_BOUNDS;
        }
        expire(nowNs);
        Proposal proposal = proposals.find(command);
        if (proposal == null) {
            if (proposals.isFull()) {
                return RejectReason.TOO_MANY_PROPOSALS;
            }
            proposal = governance.propose(command, sender.senderId(), nowNs);
            tellMade(venue, proposal);
        }
        boolean isNews = governance.approve(proposal, sender.senderId(), nowNs);
        RejectReason pending = governance.checkExecution(proposal, nowNs);
        if (pending == RejectReason.NONE) {
            proposals.remove(proposal);
            tell(proposal, sender.senderId(), ProposalStatus.APPROVED);
        } else if (isNews) {
            waitingId = proposal.proposalId();
        }
        return isNews ? RejectReason.NONE : pending;
    }

    /** The proposal as which the last order waits, 0 if it does not wait. */
    long waitingId() {
        return waitingId;
    }

    /** Forgets, and tells, what nobody has approved in time. */
    void expire(long nowNs) {
        for (Proposal expired = proposals.takeExpired(nowNs); expired != null; expired = proposals.takeExpired(nowNs)) {
            tell(expired, expired.proposerSenderId(), ProposalStatus.EXPIRED);
        }
    }

    private RejectReason propose(Sender sender, OperatorCommand.Proposable command, long nowNs) {
        if (proposals.isFull()) {
            return RejectReason.TOO_MANY_PROPOSALS;
        }
        Proposal made = proposals.add(command, sender.senderId(), nowNs);
        waitingId = made.proposalId();
        tellMade(venue, made);
        return RejectReason.NONE;
    }

    /** Tells that a proposal waits, and what it orders. @return how many events */
    static int tellMade(Venue venue, Proposal made) {
        venue.events.proposalChanged(
                made.proposalId(),
                made.command().privilege(),
                made.proposerSenderId(),
                ProposalStatus.MADE,
                made.expiresNs());
        if (!venue.protocol.has(ProtocolVersion.SPREADS_AND_PROTECTIONS)) {
            return 1;
        }
        long proposedNs = venue.governance.proposedNs(made);
        venue.events.proposalOrdered(new ProposalTerms(made.proposalId(), proposedNs, made.command()));
        return 2;
    }

    private void tell(Proposal proposal, int senderId, ProposalStatus status) {
        venue.events.proposalChanged(
                proposal.proposalId(), proposal.command().privilege(), senderId, status, proposal.expiresNs());
    }
}
