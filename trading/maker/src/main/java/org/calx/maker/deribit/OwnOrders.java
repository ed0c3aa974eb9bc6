package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;
import org.calx.maker.Picture;
import org.calx.maker.RecentIds;
import org.calx.maker.ReplyTimes;
import org.calx.maker.SingleOrders;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/**
 * Own orders, at most one that rests on each side of an instrument, known by their labels. An order is sent once. If its connection is lost before
 * the answer, its side is left alone until the venue has told, on the next connection, which orders there are, and for {@value #PAUSE_NS} ns more;
 * one that arrives even later is cancelled if its side has another by then.
 */
final class OwnOrders implements SingleOrders {
    private static final long PAUSE_NS = 1_000_000_000;

    /** An order that rests. @param lots what is left of it, a part of a lot as a whole one @param filled the amount that it has traded */
    record Standing(String orderId, long priceTicks, long lots, BigDecimal filled) {}

    private record Place(int instrumentId, Side side) {}

    private final Map<Place, Standing> standing = new HashMap<>();
    private final Set<Place> waiting = new HashSet<>();
    private final Set<Place> inDoubt = new HashSet<>();
    private final ReplyTimes replies = new ReplyTimes();
    private final Map<Place, Long> refusedNs = new HashMap<>();
    /** Orders that have ended: an older message does not bring them back. */
    private final RecentIds ended = new RecentIds();

    private final RpcSocket socket;
    private final String prefix;
    private final IntFunction<Listed> instruments;
    private long lastLabel;
    private long nowNs;

    /** @param prefix of the labels of this run @param instruments by their ids */
    OwnOrders(RpcSocket socket, String prefix, IntFunction<Listed> instruments) {
        this.instruments = instruments;
        this.socket = socket;
        this.prefix = prefix;
    }

    void setTime(long newNowNs) {
        nowNs = newNowNs;
        replies.setTime(nowNs);
        refusedNs.values().removeIf(refused -> nowNs - refused >= PAUSE_NS);
    }

    boolean isBusy(int instrumentId, Side side) {
        Place place = new Place(instrumentId, side);
        return waiting.contains(place) || inDoubt.contains(place) || refusedNs.containsKey(place);
    }

    @Override
    public Picture.Quote quoted(int instrumentId, Side side) {
        Standing order = standing.get(new Place(instrumentId, side));
        boolean isBusy = isBusy(instrumentId, side);
        // Ids are texts here. Only whether there is one counts, and that another order has another one.
        return order == null
                ? new Picture.Quote(0, 0, 0, isBusy)
                : new Picture.Quote(
                        Math.abs((long) order.orderId().hashCode()) + 1, order.priceTicks(), order.lots(), isBusy);
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        Listed instrument = instruments.apply(instrumentId);
        Place place = new Place(instrument.id, side);
        Standing order = standing.get(place);
        if (isBusy(instrument.id, side) || lots == 0 && order == null) {
            return;
        }
        if (order == null) {
            await(place, instrument, enter(instrument, side, priceTicks, lots, "good_til_day"));
        } else if (lots == 0) {
            await(place, instrument, socket.call("private/cancel", Map.of("order_id", order.orderId())));
        } else {
            await(
                    place,
                    instrument,
                    socket.call(
                            "private/edit",
                            Map.of(
                                    "order_id",
                                    order.orderId(),
                                    "amount",
                                    order.filled().add(instrument.grid.amount(lots)),
                                    "price",
                                    instrument.grid.price(priceTicks),
                                    "post_only",
                                    true,
                                    // Else Deribit moves the price of what would trade.
                                    "reject_post_only",
                                    true)));
        }
    }

    /** Takes what there is up to a limit; nothing rests. */
    void take(Listed instrument, Side side, long limitTicks, long lots) {
        if (!isBusy(instrument.id, side)) {
            Place place = new Place(instrument.id, side);
            await(place, instrument, enter(instrument, side, limitTicks, lots, "immediate_or_cancel"));
        }
    }

    private CompletableFuture<JsonNode> enter(
            Listed instrument, Side side, long priceTicks, long lots, String timeInForce) {
        boolean rests = !timeInForce.startsWith("immediate");
        return socket.call(
                side == Side.BUY ? "private/buy" : "private/sell",
                Map.of(
                        "instrument_name",
                        instrument.name,
                        "amount",
                        instrument.grid.amount(lots),
                        "type",
                        "limit",
                        "price",
                        instrument.grid.price(priceTicks),
                        "time_in_force",
                        timeInForce,
                        "post_only",
                        rests,
                        "reject_post_only",
                        rests,
                        "label",
                        prefix + ++lastLabel));
    }

    private void await(Place place, Listed instrument, CompletableFuture<JsonNode> answer) {
        waiting.add(place);
        replies.sent(place);
        answer.whenComplete((result, error) -> {
            waiting.remove(place);
            replies.answered(place);
            if (error == null) {
                tell(instrument, result.has("order") ? result.get("order") : result);
            } else if (isLost(error)) {
                inDoubt.add(place);
            } else {
                refusedNs.put(place, nowNs);
            }
        });
    }

    private static boolean isLost(Throwable error) {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        return cause instanceof RpcException rpc && rpc.isLost();
    }

    /** Takes in an order as the venue has it. Those of others are none of ours. */
    void tell(Listed instrument, JsonNode order) {
        String id = order.path("order_id").asString("");
        if (!order.path("label").asString("").startsWith(prefix) || ended.contains(id)) {
            return;
        }
        Side side = "buy".equals(order.path("direction").asString()) ? Side.BUY : Side.SELL;
        Place place = new Place(instrument.id, side);
        Standing known = standing.get(place);
        boolean isKnown = known != null && known.orderId().equals(id);
        if (!"open".equals(order.path("order_state").asString())) {
            ended.add(id);
            if (isKnown) {
                standing.remove(place);
            }
        } else if (known == null || isKnown) {
            BigDecimal filled = Grid.number(order.path("filled_amount"));
            long left = instrument.grid.lots(Grid.number(order.path("amount")).subtract(filled), RoundingMode.UP);
            long ticks = instrument.grid.ticks(Grid.number(order.path("price")), RoundingMode.HALF_EVEN);
            standing.put(place, new Standing(id, ticks, left, filled));
        } else {
            socket.call("private/cancel", Map.of("order_id", id));
        }
    }

    /** Forgets what rests: the venue is about to tell all of it. */
    void beginSnapshot() {
        standing.clear();
    }

    /** All that rests was told. */
    void endSnapshot() {
        inDoubt.forEach(place -> refusedNs.put(place, nowNs));
        inDoubt.clear();
    }

    ReplyTimes replies() {
        return replies;
    }
}
