package org.calx.contracts.service;

import java.math.BigDecimal;
import java.util.List;
import org.calx.model.Decimals;
import org.calx.model.GovernanceRules;
import org.calx.model.ProposalTerms;
import org.calx.operations.manual.OrderWords;
import org.calx.service.method.Field;
import org.calx.view.Senders;
import org.calx.view.VenueMirror;

/** The venue's governance rules and the changes that are pending under them, as members may see them. */
public record GovernanceReport(
        @Field(value = "The rules; null if changes need just two operators and take effect at once.", nullable = true)
        Rules rules,

        @Field("Pending changes of parameters, listings of payoffs and upgrades, oldest first.")
        List<Change> changes) {
    private static final long MS_NS = 1_000_000;

    /** A bound of 0 is no bound. */
    public record Rules(
            @Field("Operators who must approve a change.") int quorum,

            @Field(value = "The time from the quorum until a change may be executed.", unit = "ms")
            long timeLockMs,

            @Field("How far one change may move a limit or multiplier, as a fraction; 0 for no bound.")
            BigDecimal maxStep,

            @Field("The highest fee of a lot; 0 for no bound.")
            BigDecimal maxFee,

            @Field("The highest cap of a new payoff; 0 for no bound.")
            BigDecimal maxCap) {}

    /** One proposal. */
    public record Change(
            @Field("The proposal's id.") long proposalId,
            @Field("The command with all its values.") String command,
            @Field("Operators who have approved it.") int approvals,
            @Field("Approvals that it needs.") int quorum,

            @Field(value = "When its time lock ends; null before the quorum is reached.", unit = "ms", nullable = true)
            Long executableFrom,

            @Field(value = "When it lapses unless it was executed.", unit = "ms")
            long expires) {}

    /** Reads it from the venue. Proposals about keys and accounts are not public. */
    public static GovernanceReport of(VenueMirror venue) {
        Senders senders = venue.senders();
        OrderWords words = new OrderWords(venue);
        List<Change> changes = senders.proposals().stream()
                .filter(proposal ->
                        proposal.privilege().isTimeLocked() && proposal.expiresNs() > venue.estimatedLogNs())
                .flatMap(proposal -> senders.ballot(proposal.proposalId()).stream()
                        .map(ballot -> new Change(
                                proposal.proposalId(),
                                words.of(senders.order(proposal.proposalId())
                                        .map(ProposalTerms::command)
                                        .orElse(null)),
                                ballot.approvals(),
                                ballot.quorum(),
                                ballot.lockedUntilNs() == 0 ? null : ballot.lockedUntilNs() / MS_NS,
                                proposal.expiresNs() / MS_NS)))
                .toList();
        return new GovernanceReport(
                senders.governance().map(GovernanceReport::rules).orElse(null), changes);
    }

    private static Rules rules(GovernanceRules rules) {
        return new Rules(
                rules.quorum(),
                rules.lockDurationNs() / MS_NS,
                new BigDecimal(Decimals.format(rules.maxStepBps(), 4, 0)),
                PayoffMethods.amount(rules.maxFeeMicrosPerLot()),
                PayoffMethods.amount(rules.maxCapMicros()));
    }
}
