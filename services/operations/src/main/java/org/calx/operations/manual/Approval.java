package org.calx.operations.manual;

import org.calx.model.OperatorCommand;
import org.calx.model.ProposalTerms;
import org.calx.operations.OperatorError;
import org.calx.operations.manual.OperatorClient.Carried;

/** A second operator's approval: he orders exactly what the proposal holds. */
public record Approval(OperatorClient operator, long proposalId, OperatorCommand command) {

    /** Looks the proposal up. @throws OperatorError if nothing waits under this number, or the venue does not tell what it orders */
    public static Approval of(OperatorClient operator, long proposalId) {
        if (operator.venue().senders().proposals().stream().noneMatch(each -> each.proposalId() == proposalId)) {
            throw new OperatorError(OperatorError.Kind.UNKNOWN, "no proposal " + proposalId + " waits");
        }
        OperatorCommand command = operator.venue()
                .senders()
                .order(proposalId)
                .map(ProposalTerms::command)
                .orElseThrow(() -> new OperatorError(
                        OperatorError.Kind.INCOMPLETE,
                        "the venue does not show the command of proposal " + proposalId
                                + "; approve it by running the same command"));
        return new Approval(operator, proposalId, command);
    }

    /** Orders the same. */
    public Carried send() {
        operator.send("proposal " + proposalId, operator.client().order(command));
        return operator.finish();
    }
}
