package org.calx.cluster;

import org.calx.api.codec.ProposalOrderedEncoder;
import org.calx.api.wire.CommandEncoder;
import org.calx.api.wire.OperatorMessages;
import org.calx.core.event.ExchangeEvents;
import org.calx.model.ProposalTerms;

/** The part of {@link EventEncoder} for the event that carries an operator's command: of nobody yet, for whoever signs it too. */
abstract class ProposalEventEncoder extends EventBatch implements ExchangeEvents {
    private final ProposalOrderedEncoder proposalOrdered = new ProposalOrderedEncoder();
    private final CommandEncoder command = new CommandEncoder(0, 0);

    ProposalEventEncoder(EventSink sink, int maxBatchBytes) {
        super(sink, maxBatchBytes);
    }

    @Override
    public void proposalOrdered(ProposalTerms terms) {
        int length = OperatorMessages.write(command, 0, terms.command());
        int bodyLength = ProposalOrderedEncoder.BLOCK_LENGTH + ProposalOrderedEncoder.commandHeaderLength() + length;
        envelope(proposalOrdered
                .wrapAndApplyHeader(reserve(bodyLength), position(), header)
                .envelope());
        proposalOrdered
                .proposalId(terms.proposalId())
                .proposedNs(terms.proposedNs())
                .putCommand(command.buffer(), 0, length);
        end(proposalOrdered.limit());
    }
}
