package org.calx.app.internal;

import java.io.IOException;
import java.util.List;

/** The orders from which Java learns. It compiles a method again when customers take a branch that these did not, so they vary. */
final class TrainingOrders {
    private static final int ORDERS_PER_TURN = 3;
    private static final int ROUNDS_PER_QUOTE = 7;

    private TrainingOrders() {}

    /**
     * Lets each trader send three orders a round at 2.50, and now and then rest one and cancel it.
     *
     * @param traders an even number, of different accounts
     * @return the number of trades
     */
    static int trade(List<TrainingSocket> traders, String symbol, int rounds) throws IOException {
        String instrument = "\"instrument_name\":\"" + symbol + "\"";
        int trades = 0;
        for (int round = 0; round < rounds; round++) {
            for (int trader = 0; trader < traders.size(); trader++) {
                // The sides change, so that positions are opened, closed and reversed.
                boolean buys = ((round + 1) / 2 + trader) % 2 == 0;
                takeTurn(traders.get(trader), buys, instrument, round);
            }
            for (TrainingSocket trader : traders) {
                trades += trader.awaitAnswers();
            }
        }
        return trades;
    }

    private static void takeTurn(TrainingSocket trader, boolean buys, String instrument, int round) throws IOException {
        String method = buys ? "private/buy" : "private/sell";
        if (round % ROUNDS_PER_QUOTE == 0) {
            trader.send(method, instrument + ",\"amount\":5,\"label\":\"quote\",\"price\":" + (buys ? "2.45" : "2.55"));
            trader.send("private/cancel_all_by_instrument", instrument);
        }
        String order = instrument + ",\"amount\":1,\"price\":2.5";
        trader.send(method, order + ",\"type\":\"limit\",\"client_order_id\":\"round-" + round + "\"");
        for (int sent = 1; sent < ORDERS_PER_TURN; sent++) {
            trader.send(method, order);
        }
    }
}
