package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.BlockTypes.BlockConfirmation;
import org.calx.gateway.contract.BlockTypes.BlockProposal;
import org.calx.gateway.contract.BlockTypes.BlockQuery;
import org.calx.gateway.contract.BlockTypes.BlockSignature;
import org.calx.gateway.contract.BlockTypes.BlockTrade;
import org.calx.gateway.contract.BlockTypes.ByBlock;
import org.calx.gateway.contract.BlockTypes.NewQuoteRequest;
import org.calx.gateway.contract.BlockTypes.PendingBlock;
import org.calx.gateway.contract.BlockTypes.PublicBlockTrade;
import org.calx.gateway.contract.BlockTypes.QuoteRequest;
import org.calx.gateway.contract.BlockTypes.QuoteRequestQuery;
import org.calx.gateway.contract.BlockTypes.QuoteRequestReceipt;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.model.RejectReason;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.RateClass;

/** Declarations of the methods under "Block trades and quote requests". */
final class BlockApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.command(
                            "private/verify_block_trade",
                            Access.TRADE,
                            "Proposes a privately negotiated trade. Give the returned signature and the nonce to the other"
                                    + " party.")
                    .params(BlockProposal.class)
                    .returns(BlockSignature.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND,
                            ErrorCode.WRONG_TICK,
                            RejectReason.BLOCKS_NOT_OFFERED,
                            RejectReason.BLOCK_TOO_SMALL,
                            RejectReason.PRICE_OUT_OF_BAND)),
            MethodSpec.command(
                            "private/execute_block_trade",
                            Access.TRADE,
                            "Confirms the other party's proposal, which clears the trade.")
                    .params(BlockConfirmation.class)
                    .returns(BlockTrade.class)
                    .errors(Errors.of(
                            ErrorCode.NOT_FOUND,
                            ErrorCode.WRONG_TICK,
                            RejectReason.UNKNOWN_BLOCK,
                            RejectReason.PRICE_OUT_OF_BAND,
                            RejectReason.BLOCK_DIFFERS,
                            RejectReason.BLOCK_COUNTERPARTY,
                            RejectReason.INSUFFICIENT_MARGIN)),
            MethodSpec.of(
                            "private/invalidate_block_trade_signature",
                            Access.TRADE,
                            RateClass.CANCEL,
                            "Withdraws an unconfirmed proposal.")
                    .params(BlockSignature.class)
                    .errors(Errors.of(RejectReason.UNKNOWN_BLOCK)),
            MethodSpec.query(
                            "private/get_pending_block_trades",
                            Access.READ,
                            "Lists the account's unconfirmed proposals.")
                    .returnsList(PendingBlock.class),
            MethodSpec.query("private/get_block_trade", Access.READ, "Returns one of the account's block trades.")
                    .params(ByBlock.class)
                    .returns(BlockTrade.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "private/get_last_block_trades_by_currency",
                            Access.READ,
                            "Lists the account's block trades, newest first.")
                    .params(BlockQuery.class)
                    .returnsList(BlockTrade.class),
            MethodSpec.query(
                            "public/calx.get_block_trades",
                            Access.PUBLIC,
                            "Lists all block trades without their parties, newest first.")
                    .params(BlockQuery.class)
                    .returnsList(PublicBlockTrade.class),
            MethodSpec.command("private/calx.request_quote", Access.TRADE, "Publishes a request for quotes (RFQ).")
                    .params(NewQuoteRequest.class)
                    .returns(QuoteRequestReceipt.class)
                    .errors(Errors.of(ErrorCode.NOT_FOUND, RejectReason.TOO_MANY_REQUESTS)),
            MethodSpec.query("public/calx.get_quote_requests", Access.PUBLIC, "Lists open RFQs.")
                    .params(QuoteRequestQuery.class)
                    .returnsList(QuoteRequest.class)
                    .errors(Errors.NOT_FOUND));

    private BlockApi() {}
}
