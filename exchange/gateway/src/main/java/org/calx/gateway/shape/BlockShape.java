package org.calx.gateway.shape;

import java.util.List;
import java.util.Locale;
import org.calx.gateway.json.Json;
import org.calx.model.BlockKind;
import org.calx.model.Side;
import org.calx.view.BlockView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Trades agreed outside the book, as one of their sides sees them. */
public final class BlockShape {
    private BlockShape() {}

    /** One that waits for its other side. */
    public static ObjectNode pending(BlockView block, int accountId) {
        ObjectNode json = Json.object()
                .put("signature", Long.toString(block.blockId()))
                .put("expires_timestamp", Prices.ms(block.timeNs()));
        json.putArray("trades").add(leg(block, accountId));
        return json;
    }

    /** One that was cleared: its trade, of a swap those of all its months. */
    public static ObjectNode traded(List<BlockView> trades, int accountId) {
        BlockView first = trades.getFirst();
        ObjectNode json = Json.object()
                .put("id", Long.toString(first.tradeId()))
                .put("signature", Long.toString(first.blockId()))
                .put("timestamp", Prices.ms(first.timeNs()));
        ArrayNode all = json.putArray("trades");
        for (BlockView trade : trades) {
            all.add(leg(trade, accountId)
                    .put("trade_id", Long.toString(trade.tradeId()))
                    .put("block_trade_id", Long.toString(first.tradeId()))
                    .put("fee", Json.micros(trade.feeMicros(accountId)))
                    .put("timestamp", Prices.ms(trade.timeNs())));
        }
        return json;
    }

    /** One that was cleared as everybody may know it: what, at which price and when, but not who or which side came first. */
    public static ObjectNode published(List<BlockView> trades) {
        BlockView first = trades.getFirst();
        ObjectNode json = Json.object()
                .put("id", Long.toString(first.tradeId()))
                .put("timestamp", Prices.ms(first.timeNs()))
                .put("kind", first.kind().name().toLowerCase(Locale.ROOT));
        ArrayNode all = json.putArray("trades");
        for (BlockView trade : trades) {
            all.addObject()
                    .put("instrument_name", trade.instrument().spec.symbol())
                    .put("price", Prices.price(trade.instrument(), trade.priceTicks()))
                    .put("amount", trade.quantityLots());
        }
        return json;
    }

    private static ObjectNode leg(BlockView block, int accountId) {
        ObjectNode json = Json.object()
                .put("instrument_name", block.instrument().spec.symbol())
                .put("direction", block.side(accountId) == Side.BUY ? "buy" : "sell")
                .put("price", Prices.price(block.instrument(), block.priceTicks()))
                .put("amount", block.quantityLots())
                .put("exchange_for_physical", block.kind() == BlockKind.EXCHANGE_FOR_PHYSICAL);
        return block.kind() == BlockKind.SWAP ? json.put("swap_months", block.months()) : json;
    }
}
