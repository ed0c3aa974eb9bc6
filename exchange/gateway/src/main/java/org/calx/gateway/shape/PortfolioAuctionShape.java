package org.calx.gateway.shape;

import java.util.Locale;
import org.calx.api.event.ExchangeEvent;
import org.calx.gateway.json.Json;
import org.calx.view.AccountView;
import org.calx.view.PortfolioAuctionView;
import org.calx.view.PositionView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The auction of a defaulter's positions as one of the invited sees it: never whose they are, nor what the others have bid. */
public final class PortfolioAuctionShape {
    private PortfolioAuctionShape() {}

    /** @param holder whose positions are auctioned */
    public static ObjectNode auction(PortfolioAuctionView auction, AccountView holder, int bidderId) {
        ExchangeEvent.PortfolioAuctionBegun begun = auction.begun();
        ExchangeEvent.PortfolioAuctionEnded ended = auction.ended();
        ObjectNode json = Json.object()
                .put("auction_id", begun.auctionId())
                .put("currency", begun.currency().name())
                .put("ends_timestamp", Prices.ms(begun.endsNs()))
                .put("state", ended == null ? "running" : ended.end().name().toLowerCase(Locale.ROOT));
        if (ended == null) {
            ArrayNode positions = json.putArray("positions");
            holder.positions().stream()
                    .filter(position -> position.lots() != 0)
                    .map(PortfolioAuctionShape::position)
                    .forEach(positions::add);
            return json;
        }
        ExchangeEvent.PortfolioBidOpened own = auction.bids().get(bidderId);
        if (own != null) {
            json.put("bid", Json.micros(own.amountMicros()))
                    .put("outcome", own.outcome().name().toLowerCase(Locale.ROOT));
        }
        return ended.bidderAccountId() == 0 ? json : json.put("sold_for", Json.micros(ended.amountMicros()));
    }

    private static ObjectNode position(PositionView position) {
        return Json.object()
                .put("instrument_name", position.instrument().spec.symbol())
                .put("size", position.lots())
                .put("mark_price", Json.micros(position.instrument().valuationMicros()));
    }
}
