package org.calx.gateway.rpc;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Waits;
import org.calx.gateway.shape.BlockShape;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.ShortText;
import org.calx.model.internal.CappedTerms;
import tools.jackson.databind.JsonNode;

/** Offers a capped hedge to the house maker, and withdraws it unless that takes it soon. So the answer is final: all months or none. */
record HouseSwap(RpcContext context, int accountId) {
    private static final long POLL_MS = 50;
    private static final int MAX_POLLS = 60;

    CompletionStage<JsonNode> execute(Call call, BlockTerms terms, String nonce) {
        boolean isCapped = context.listings()
                .byId(terms.instrumentId())
                .filter(first -> CappedTerms.isCapped(first.spec))
                .isPresent();
        if (!isCapped || terms.kind() != BlockKind.SWAP || !CappedTerms.HOUSE.equals(nonce)) {
            throw RpcException.invalid(
                    "counterparty_signature",
                    "can be house only for a capped hedge, with swap_months and the nonce house");
        }
        return OrderCommands.send(() -> context.clientFor(call)
                        .proposeBlock(accountId, terms, ShortText.high(nonce), ShortText.low(nonce)))
                .thenCompose(outcome -> {
                    new OrderCommands(context).accepted(outcome, "trades", "this venue clears no blocks yet");
                    return await(outcome.reference(), MAX_POLLS);
                });
    }

    private CompletionStage<JsonNode> await(long blockId, int pollsLeft) {
        if (pollsLeft == 0) {
            // The offer must not outlive the call, so its withdrawal has no deadline.
            return OrderCommands.send(() -> context.client().withdrawBlock(accountId, blockId))
                    .thenCompose(_ -> traded(blockId))
                    .thenApply(
                            trade -> trade.orElseThrow(
                                    () -> RpcException.ofParam(
                                            ErrorCode.NOT_FOUND,
                                            "counterparty_signature",
                                            "the house maker did not take this price and size, and nothing was traded; ask for a new price")));
        }
        return Waits.completeOnTimeout(new CompletableFuture<Long>(), blockId, POLL_MS, TimeUnit.MILLISECONDS)
                .thenCompose(this::traded)
                .thenCompose(trade -> trade.isPresent()
                        ? CompletableFuture.completedFuture(trade.get())
                        : await(blockId, pollsLeft - 1));
    }

    private CompletionStage<Optional<JsonNode>> traded(long blockId) {
        return context.loop().ask(() -> context.mirror().blocks().tradedNewestFirst().stream()
                .filter(trades -> trades.getFirst().blockId() == blockId)
                .findFirst()
                .map(trades -> BlockShape.traded(trades, accountId)));
    }
}
