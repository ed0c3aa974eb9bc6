package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.PortfolioAuctionShape;
import org.calx.view.AccountView;
import org.calx.view.PortfolioAuctionView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Auctions of defaulters' positions, for those who may bid. */
final class PortfolioAuctionMethods {
    private static final String AMOUNT = "amount";

    private final RpcContext context;
    private final OrderCommands commands;

    PortfolioAuctionMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind(
                        "private/calx.get_portfolio_auctions",
                        call -> context.readAccount(call.identity(), this::auctions))
                .bind("private/calx.bid_for_portfolio", this::bid);
    }

    private ArrayNode auctions(AccountView account) {
        ArrayNode json = Json.array();
        for (PortfolioAuctionView auction : context.mirror().portfolioAuctions().newestFirst()) {
            if (isInvited(account, auction)) {
                AccountView holder = context.mirror()
                        .accounts()
                        .find(auction.begun().accountId())
                        .orElseThrow();
                json.add(PortfolioAuctionShape.auction(auction, holder, account.accountId));
            }
        }
        return json;
    }

    private static boolean isInvited(AccountView account, PortfolioAuctionView auction) {
        return auction.begun().accountId() != account.accountId
                && (auction.begun().openToAll()
                        || account.fundPartMicros(auction.begun().currency()) > 0);
    }

    private CompletionStage<JsonNode> bid(Call call) {
        long auctionId = call.params().whole("auction_id");
        long amountMicros = call.params().micros(AMOUNT);
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call).bidForPortfolio(accountId, auctionId, amountMicros))
                .thenApply(outcome -> {
                    commands.accepted(outcome, "auction_id", "this venue auctions no portfolios yet");
                    return Json.object().put("auction_id", auctionId).put(AMOUNT, Json.micros(amountMicros));
                });
    }
}
