package org.calx.core.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.model.Side;

/**
 * What limit orders in months and spreads trade, written for reading: one list of orders, and for each step all offers that there are. An offer is an order, or
 * two that solve "first leg less second leg is the spread".
 */
final class NaiveSpreadBooks {
    /** At what the second leg of a trade between two orders of a spread trades. */
    private static final long MARK_TICKS = 250;

    private record Order(int id, int instrument, Side side, long ticks, long[] lots) {}

    /** The price at which orders together offer something, their places in a trade, and which came first at one price. */
    private record Offer(long ticks, int rank, List<Order> orders, Spread through) {}

    private record Spread(int id, int first, int second) {
        List<Integer> instruments() {
            return List.of(id, first, second);
        }

        /** The price that the others leave for one of the three. */
        long solve(int instrument, long spreadTicks, long firstTicks, long secondTicks) {
            return instrument == id
                    ? firstTicks - secondTicks
                    : instrument == first ? spreadTicks + secondTicks : firstTicks - spreadTicks;
        }
    }

    private static final List<Spread> SPREADS = List.of(
            new Spread(SpreadVenue.FIRST_SECOND, SpreadVenue.FIRST, SpreadVenue.SECOND),
            new Spread(SpreadVenue.SECOND_THIRD, SpreadVenue.SECOND, SpreadVenue.THIRD),
            new Spread(SpreadVenue.OTHER_SECOND, SpreadVenue.OTHER, SpreadVenue.SECOND));

    private final List<Order> resting = new ArrayList<>();
    private int lastId;
    private int implied;

    /** Enters an order. @return its trades, each as instrument, price and lots */
    List<String> enter(int instrument, Side side, long ticks, long lots) {
        Order incoming = new Order(++lastId, instrument, side, ticks, new long[] {lots});
        List<String> trades = new ArrayList<>();
        Optional<Offer> offer = best(incoming);
        while (incoming.lots[0] > 0 && offer.isPresent()) {
            trade(incoming, offer.get(), trades);
            offer = best(incoming);
        }
        if (incoming.lots[0] > 0) {
            resting.add(incoming);
        }
        return trades;
    }

    int implied() {
        return implied;
    }

    private Optional<Offer> best(Order incoming) {
        long sign = incoming.side.sign();
        List<Offer> offers = new ArrayList<>();
        first(incoming.instrument, incoming.side.opposite())
                .ifPresent(order -> offers.add(new Offer(order.ticks, 0, List.of(order), null)));
        for (Spread spread : SPREADS) {
            if (spread.instruments().contains(incoming.instrument)) {
                implied(incoming, spread).ifPresent(offers::add);
            }
        }
        return offers.stream()
                .filter(offer -> sign * offer.ticks <= sign * incoming.ticks)
                .min(Comparator.comparingLong((Offer offer) -> sign * offer.ticks)
                        .thenComparingInt(Offer::rank));
    }

    /** Whoever buys the spread buys its first leg from a seller and sells its second to a buyer. */
    private Optional<Offer> implied(Order incoming, Spread spread) {
        Side spreadSide = incoming.instrument == spread.first ? incoming.side.opposite() : incoming.side;
        List<Order> others = new ArrayList<>();
        long[] ticks = new long[3];
        for (int i = 0; i < 3; i++) {
            int instrument = spread.instruments().get(i);
            if (instrument != incoming.instrument) {
                Optional<Order> order = first(instrument, i == 1 ? spreadSide.opposite() : spreadSide);
                if (order.isEmpty()) {
                    return Optional.empty();
                }
                others.add(order.get());
                ticks[i] = order.get().ticks;
            }
        }
        long solved = spread.solve(incoming.instrument, ticks[0], ticks[1], ticks[2]);
        return Optional.of(new Offer(solved, spread.id, others, spread));
    }

    private Optional<Order> first(int instrument, Side side) {
        return resting.stream()
                .filter(order -> order.instrument == instrument && order.side == side)
                .min(Comparator.comparingLong((Order order) -> -side.sign() * order.ticks)
                        .thenComparingInt(Order::id));
    }

    private void trade(Order incoming, Offer offer, List<String> trades) {
        long lots = incoming.lots[0];
        for (Order order : offer.orders) {
            lots = Math.min(lots, order.lots[0]);
        }
        incoming.lots[0] -= lots;
        for (Order order : offer.orders) {
            order.lots[0] -= lots;
        }
        resting.removeIf(order -> order.lots[0] == 0);
        if (offer.through == null) {
            trades.add(incoming.instrument + " " + offer.ticks + " " + lots);
            for (Spread spread : SPREADS) {
                if (spread.id == incoming.instrument) {
                    trades.add(spread.first + " " + (offer.ticks + MARK_TICKS) + " " + lots);
                    trades.add(spread.second + " " + MARK_TICKS + " " + lots);
                }
            }
            return;
        }
        implied++;
        for (int leg : List.of(offer.through.first, offer.through.second)) {
            long ticks = offer.orders.stream()
                    .filter(order -> order.instrument == leg)
                    .mapToLong(Order::ticks)
                    .findFirst()
                    .orElse(offer.ticks);
            trades.add(leg + " " + ticks + " " + lots);
        }
    }
}
