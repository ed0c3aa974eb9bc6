package org.calx.acceptance.simulator.model;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.calx.model.OrderType;
import org.calx.model.Side;

/** The price of an auction, by the rules one after another: each leaves those prices that are best by it. */
final class ModelAuctionPrice {
    /** By order, the lots that count. */
    private final Map<ModelOrder, Long> counted = new LinkedHashMap<>();

    /** The limit orders that would still be there afterwards. */
    private List<ModelOrder> unfilled = List.of();

    /** What must trade at the price: all that has on paper. */
    private long neededLots = 1;

    private ModelAuctionPrice(ModelState state, ModelInstrument instrument) {
        if (state.isOpenVenue) {
            ModelPaper.Auction auction = ModelPaper.auction(state, instrument);
            counted.putAll(auction.traded());
            neededLots = Math.max(
                    1, counted.values().stream().mapToLong(Long::longValue).sum() / 2);
            auction.left().forEach((order, lots) -> counted.merge(order, lots, Long::sum));
            unfilled = auction.left().keySet().stream()
                    .filter(order -> order.type == OrderType.LIMIT)
                    .toList();
        } else {
            Stream.concat(instrument.bids.stream(), instrument.asks.stream())
                    .forEach(order -> counted.put(order, order.remainingLots));
        }
    }

    /** Null if nothing would trade. */
    static Long of(ModelState state, ModelInstrument instrument) {
        long reference = Math.floorDiv(instrument.settlementMicros, instrument.product.spec.tickMicros());
        return new ModelAuctionPrice(state, instrument).ticks(reference);
    }

    private Long ticks(long reference) {
        List<Long> prices = counted.keySet().stream()
                .filter(order -> order.type == OrderType.LIMIT)
                .map(order -> order.priceTicks)
                .filter(at -> volume(at) >= neededLots)
                .distinct()
                .sorted()
                .toList();
        if (prices.isEmpty()) {
            // Orders of the market meet each other alone, as near the reference as their worst prices allow.
            return Stream.concat(Stream.of(reference), counted.keySet().stream().map(order -> order.priceTicks))
                    .filter(at -> volume(at) >= neededLots)
                    .min(Comparator.comparingLong(at -> Math.abs(at - reference)))
                    .orElse(null);
        }
        List<Long> best = least(least(prices, at -> -volume(at)), at -> Math.abs(surplus(at)));
        if (best.stream().allMatch(at -> surplus(at) > 0)) {
            return best.getLast();
        }
        if (best.stream().allMatch(at -> surplus(at) < 0)) {
            return best.getFirst();
        }
        return least(least(best, this::ordersLeftThrough), at -> Math.abs(at - reference))
                .getLast();
    }

    private static List<Long> least(List<Long> prices, ToLongFunction<Long> measure) {
        long least = prices.stream().mapToLong(measure).min().orElseThrow();
        return prices.stream().filter(at -> measure.applyAsLong(at) == least).toList();
    }

    private long ordersLeftThrough(long price) {
        return unfilled.stream()
                .filter(order -> order.side.sign() * (order.priceTicks - price) > 0)
                .count();
    }

    private long volume(long price) {
        return Math.min(lots(Side.BUY, price), lots(Side.SELL, price));
    }

    private long surplus(long price) {
        return lots(Side.BUY, price) - lots(Side.SELL, price);
    }

    /** What a side trades at a price. */
    private long lots(Side side, long price) {
        return counted.keySet().stream()
                .filter(order -> order.side == side && ModelInstrument.reaches(side, order.priceTicks, price))
                .mapToLong(counted::get)
                .sum();
    }
}
