package org.calx.gateway.rpc;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.calx.api.client.CommandOutcome;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.BlockShape;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.internal.CappedTerms;
import org.calx.view.BlockView;
import org.calx.view.InstrumentView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Trades agreed outside the book, in Deribit's two steps: one side verifies the trade and gives the signature that it is answered with to
 * the other, which executes it.
 */
final class BlockMethods {
    private static final String TRADES = "trades";
    private static final String SIGNATURE = "counterparty_signature";
    private static final String SWAP_MONTHS = "swap_months";
    private static final int MOST = 100;

    private final RpcContext context;
    private final OrderCommands commands;

    BlockMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/verify_block_trade", this::verify)
                .bind("private/execute_block_trade", this::execute)
                .bind("private/invalidate_block_trade_signature", this::withdraw)
                .bind("private/get_pending_block_trades", call -> context.loop()
                        .ask(() -> pending(call.identity().accountId())))
                .bind("private/get_block_trade", call -> context.loop()
                        .ask(() -> one(call, call.params().whole("id"))))
                .bind("private/get_last_block_trades_by_currency", call -> context.loop()
                        .ask(() -> last(call)))
                .bind("public/calx.get_block_trades", call -> context.loop()
                        .ask(() -> last(call.params(), _ -> true, BlockShape::published)));
    }

    private CompletionStage<JsonNode> verify(Call call) {
        BlockTerms terms = terms(call.params());
        String nonce = nonce(call.params());
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call)
                        .proposeBlock(accountId, terms, ShortText.high(nonce), ShortText.low(nonce)))
                .thenApply(outcome -> {
                    accepted(outcome);
                    return Json.object().put("signature", Long.toString(outcome.reference()));
                });
    }

    private CompletionStage<JsonNode> execute(Call call) {
        BlockTerms terms = terms(call.params());
        String nonce = nonce(call.params());
        if (CappedTerms.HOUSE.equals(call.params().text(SIGNATURE))) {
            return new HouseSwap(context, call.identity().accountId()).execute(call, terms, nonce);
        }
        long blockId = call.params().whole(SIGNATURE);
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call)
                        .confirmBlock(accountId, blockId, terms, ShortText.high(nonce), ShortText.low(nonce)))
                .thenCompose(outcome -> {
                    accepted(outcome);
                    return context.loop().ask(() -> one(call, outcome.reference()));
                });
    }

    private CompletionStage<JsonNode> withdraw(Call call) {
        long blockId = call.params().whole("signature");
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call).withdrawBlock(accountId, blockId))
                .thenApply(outcome -> {
                    accepted(outcome);
                    return Json.text("ok");
                });
    }

    private void accepted(CommandOutcome outcome) {
        commands.accepted(outcome, TRADES, "this venue clears no blocks yet");
    }

    private BlockTerms terms(Params params) {
        List<Params> trades = params.objects(TRADES, 1);
        if (trades.isEmpty()) {
            throw RpcException.invalid(TRADES, "must be a list of one trade");
        }
        Params trade = trades.getFirst();
        InstrumentView instrument = trade.instrument(context.listings());
        Side ofMaker = trade.direction();
        boolean isMaker =
                switch (params.text("role")) {
                    case "maker" -> true;
                    case "taker" -> false;
                    default -> throw RpcException.invalid("role", "must be maker or taker");
                };
        int months = params.has(SWAP_MONTHS) ? params.count(SWAP_MONTHS, 1, BlockTerms.MAX_MONTHS) : 0;
        return new BlockTerms(
                instrument.spec.instrumentId(),
                kind(params.flag("exchange_for_physical", false), months),
                isMaker ? ofMaker : ofMaker.opposite(),
                OrderNumbers.ticks(trade, instrument),
                OrderNumbers.lots(trade),
                Math.max(1, months));
    }

    private static BlockKind kind(boolean isForPhysical, int swapMonths) {
        if (isForPhysical && swapMonths > 0) {
            throw RpcException.invalid(SWAP_MONTHS, "must be left out of an exchange for physical");
        }
        if (swapMonths > 0) {
            return BlockKind.SWAP;
        }
        return isForPhysical ? BlockKind.EXCHANGE_FOR_PHYSICAL : BlockKind.BLOCK;
    }

    private static String nonce(Params params) {
        String nonce = params.text("nonce");
        if (nonce.isEmpty() || !ShortText.fits(nonce)) {
            throw RpcException.invalid("nonce", "must be 1 to " + ShortText.MAX_LENGTH + " printable ASCII characters");
        }
        return nonce;
    }

    private JsonNode pending(int accountId) {
        long nowNs = context.mirror().estimatedLogNs();
        ArrayNode json = Json.array();
        context.mirror().blocks().waiting().stream()
                .filter(block -> block.isOf(accountId) && block.timeNs() > nowNs)
                .forEach(block -> json.add(BlockShape.pending(block, accountId)));
        return json;
    }

    private JsonNode one(Call call, long tradeId) {
        int accountId = call.identity().accountId();
        List<BlockView> trades = context.mirror().blocks().trades(tradeId);
        if (trades.isEmpty() || !trades.getFirst().isOf(accountId)) {
            throw RpcException.known(
                    ErrorCode.NOT_FOUND, "id", RejectReason.UNKNOWN_BLOCK, "the account has no such block trade");
        }
        return BlockShape.traded(trades, accountId);
    }

    private JsonNode last(Call call) {
        int accountId = call.identity().accountId();
        return last(call.params(), trade -> trade.isOf(accountId), trades -> BlockShape.traded(trades, accountId));
    }

    private JsonNode last(Params params, Predicate<BlockView> isTold, Function<List<BlockView>, JsonNode> shape) {
        int count = params.count("count", 20, MOST);
        var wanted = Selection.byCurrencyAndKind(params);
        ArrayNode json = Json.array();
        context.mirror().blocks().tradedNewestFirst().stream()
                .filter(trades -> isTold.test(trades.getFirst()))
                .filter(trades -> wanted.test(trades.getFirst().instrument()))
                .limit(count)
                .forEach(trades -> json.add(shape.apply(trades)));
        return json;
    }
}
