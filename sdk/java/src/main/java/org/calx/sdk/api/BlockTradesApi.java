package org.calx.sdk.api;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: Block trades and quote requests. */
public final class BlockTradesApi {
    private BlockTradesApi() {}

    /** Proposes a privately negotiated trade. Optional: exchange_for_physical, swap_months. */
    public static Request<BlockSignature> verifyBlockTrade(List<BlockLeg> trades, String role, String nonce) {
        return Request.of("private/verify_block_trade", BlockSignature.class)
                .with("trades", trades)
                .with("role", role)
                .with("nonce", nonce);
    }

    /** Confirms the other party's proposal, which clears the trade. Optional: exchange_for_physical, swap_months. */
    public static Request<BlockTrade> executeBlockTrade(
            List<BlockLeg> trades, String role, String nonce, String counterpartySignature) {
        return Request.of("private/execute_block_trade", BlockTrade.class)
                .with("trades", trades)
                .with("role", role)
                .with("nonce", nonce)
                .with("counterparty_signature", counterpartySignature);
    }

    /** Withdraws an unconfirmed proposal. */
    public static Request<String> invalidateBlockTradeSignature(String signature) {
        return Request.of("private/invalidate_block_trade_signature", String.class)
                .with("signature", signature);
    }

    /** Lists the account's unconfirmed proposals. */
    public static Request<List<PendingBlock>> getPendingBlockTrades() {
        return Request.of("private/get_pending_block_trades", new TypeReference<List<PendingBlock>>() {});
    }

    /** Returns one of the account's block trades. */
    public static Request<BlockTrade> getBlockTrade(String id) {
        return Request.of("private/get_block_trade", BlockTrade.class).with("id", id);
    }

    /** Lists the account's block trades, newest first. Optional: currency, kind, count. */
    public static Request<List<BlockTrade>> getLastBlockTradesByCurrency() {
        return Request.of("private/get_last_block_trades_by_currency", new TypeReference<List<BlockTrade>>() {});
    }

    /** Lists all block trades without their parties, newest first. Optional: currency, kind, count. */
    public static Request<List<PublicBlockTrade>> getBlockTrades() {
        return Request.of("public/calx.get_block_trades", new TypeReference<List<PublicBlockTrade>>() {});
    }

    /** Publishes a request for quotes (RFQ). Optional: amount, side, timeout, anonymous. */
    public static Request<QuoteRequestReceipt> requestQuote(String instrumentName) {
        return Request.of("private/calx.request_quote", QuoteRequestReceipt.class)
                .with("instrument_name", instrumentName);
    }

    /** Lists open RFQs. Optional: instrument_name, currency, kind. */
    public static Request<List<QuoteRequest>> getQuoteRequests() {
        return Request.of("public/calx.get_quote_requests", new TypeReference<List<QuoteRequest>>() {});
    }
}
