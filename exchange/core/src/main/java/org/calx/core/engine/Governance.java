package org.calx.core.engine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.core.authority.ChangeBounds;
import org.calx.core.authority.GovernanceRows;
import org.calx.core.authority.Proposal;
import org.calx.core.authority.Proposals;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.GovernanceRules;
import org.calx.model.OperatorCommand;
import org.calx.model.Privilege;
import org.calx.model.ProposalStatus;
import org.calx.model.RejectReason;

/**
 * The quorum, time lock and bounds of changes, once operators have set them. A change is a proposal with a ballot. It is executed when an
 * operator submits it after the quorum has approved it and the time lock has ended.
 */
final class Governance {
    /** How long a proposal lives beyond its time lock. */
    private static final long WINDOW_NS = 7 * 86_400_000_000_000L;

    private static final class Ballot {
        final long proposedNs;
        final TreeSet<Integer> approvers = new TreeSet<>();
        long lockedUntilNs;

        Ballot(long proposedNs) {
            this.proposedNs = proposedNs;
        }
    }

    private final Venue venue;
    private final Map<Long, Ballot> ballots = new TreeMap<>();
    private GovernanceRules rules;

    Governance(Venue venue) {
        this.venue = venue;
    }

    /** Puts rules in force. Pending changes expire, because they were proposed under other rules. */
    RejectReason set(GovernanceRules wanted) {
        if (!wanted.isValid() || wanted.quorum() > venue.senders.operators()) {
            return RejectReason.INVALID_PARAMETER;
        }
        rules = wanted;
        for (Proposal pending : List.copyOf(venue.proposals.waiting())) {
            if (covers(pending.command())) {
                venue.proposals.remove(pending);
                venue.events.proposalChanged(
                        pending.proposalId(),
                        pending.command().privilege(),
                        pending.proposerSenderId(),
                        ProposalStatus.EXPIRED,
                        pending.expiresNs());
            }
        }
        writeImage();
        return RejectReason.NONE;
    }

    /** Whether the command needs the quorum. Keys do, or two operators could make up any quorum. */
    boolean covers(OperatorCommand command) {
        if (rules == null) {
            return false;
        }
        Privilege privilege = command.privilege();
        if (isLocked(command) || privilege == Privilege.SET_OPERATOR_KEY || privilege == Privilege.REGISTER_SENDER) {
            return true;
        }
        Proposal same = venue.proposals.find(command);
        return same != null && ballots.containsKey(same.proposalId());
    }

    /** A lost key and a stressed market cannot wait, so keys and the volatility state have no time lock. */
    private boolean isLocked(OperatorCommand command) {
        return command.privilege().isTimeLocked()
                && !(command instanceof OperatorCommand.SetRiskRules c
                        && ChangeBounds.isStateAlone(c.rules(), venue.products));
    }

    boolean isWithinBounds(OperatorCommand command) {
        return new ChangeBounds(rules, venue.products).allow(command);
    }

    Proposal propose(OperatorCommand.Proposable command, int senderId, long nowNs) {
        ballots.keySet()
                .retainAll(venue.proposals.waiting().stream()
                        .map(Proposal::proposalId)
                        .toList());
        Proposal made = venue.proposals.addUntil(command, senderId, nowNs + rules.lockDurationNs() + WINDOW_NS);
        ballots.put(made.proposalId(), new Ballot(nowNs));
        return made;
    }

    /** Counts an approval, and starts the time lock at the quorum. @return whether that changed anything */
    boolean approve(Proposal proposal, int senderId, long nowNs) {
        Ballot ballot = ballots.get(proposal.proposalId());
        if (ballot == null) {
            ballot = new Ballot(proposedNs(proposal));
            ballots.put(proposal.proposalId(), ballot);
        }
        boolean isNews = ballot.approvers.add(senderId);
        if (ballot.lockedUntilNs == 0 && approvals(ballot) >= quorum()) {
            ballot.lockedUntilNs = nowNs + (isLocked(proposal.command()) ? rules.lockDurationNs() : 0);
            isNews = true;
        }
        if (isNews) {
            writeImage(proposal);
        }
        return isNews;
    }

    /** Why an approved proposal cannot be executed yet, or {@link RejectReason#NONE}. */
    RejectReason checkExecution(Proposal proposal, long nowNs) {
        Ballot ballot = ballots.get(proposal.proposalId());
        if (approvals(ballot) < quorum()) {
            return RejectReason.SECOND_OPERATOR_NEEDED;
        }
        return nowNs < ballot.lockedUntilNs ? RejectReason.TIME_LOCKED : RejectReason.NONE;
    }

    /** The approval of an operator whose key was revoked no longer counts. */
    private int approvals(Ballot ballot) {
        int count = 0;
        for (int senderId : ballot.approvers) {
            Sender sender = venue.senders.find(senderId);
            count += sender.isOperator() && (sender.hasKey() || !venue.senders.isKeyed()) ? 1 : 0;
        }
        return count;
    }

    private int quorum() {
        return Math.min(rules.quorum(), venue.senders.operators());
    }

    /** Log time at which any proposal was made. */
    long proposedNs(Proposal proposal) {
        Ballot ballot = ballots.get(proposal.proposalId());
        return ballot == null ? proposal.expiresNs() - Proposals.LIFETIME_NS : ballot.proposedNs;
    }

    /** Emits the rules, if there are any. @return how many events */
    int writeImage() {
        if (rules == null) {
            return 0;
        }
        venue.events.governanceSet(rules);
        return 1;
    }

    /** Emits a proposal's ballot, if it has one. @return how many events */
    int writeImage(Proposal proposal) {
        Ballot ballot = ballots.get(proposal.proposalId());
        if (ballot == null) {
            return 0;
        }
        venue.events.approvalsCounted(proposal.proposalId(), approvals(ballot), quorum(), ballot.lockedUntilNs);
        return 1;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("governance");
        writer.writeInt(rules == null ? 0 : 1);
        if (rules != null) {
            GovernanceRows.write(writer, rules);
        }
        writer.writeInt(ballots.size());
        ballots.forEach((proposalId, ballot) -> {
            writer.writeLong(proposalId);
            writer.writeLong(ballot.proposedNs);
            writer.writeLong(ballot.lockedUntilNs);
            writer.writeInt(ballot.approvers.size());
            ballot.approvers.forEach(writer::writeInt);
        });
    }

    void readFrom(SnapshotReader reader) {
        reader.section("governance");
        rules = reader.readInt() == 0 ? null : GovernanceRows.read(reader);
        for (int left = reader.readInt(); left > 0; left--) {
            long proposalId = reader.readLong();
            Ballot ballot = new Ballot(reader.readLong());
            ballot.lockedUntilNs = reader.readLong();
            for (int approvers = reader.readInt(); approvers > 0; approvers--) {
                ballot.approvers.add(reader.readInt());
            }
            ballots.put(proposalId, ballot);
        }
    }

    /** For a {@link TwinAccess twin} only: no quorum, time lock or bounds. */
    void drop() {
        rules = null;
    }
}
