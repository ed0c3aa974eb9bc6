package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers who deal in the units of funds and pools. */
record Investors(Finance finance) {
    private static final String TERMS = "'symbol': %s, 'units': %d, 'price': %s";

    List<Action> actions() {
        return List.of(
                Finance.action("fund.invest", 0.4, this::invest, "create_units").basic(),
                Finance.action("fund.redeem", 0.4, this::redeem, "redeem_units").basic(),
                Finance.action(
                        "units",
                        0.35,
                        turn -> Finance.withAny(turn, Investors::holdings, this::trade),
                        "offer_units",
                        "cancel_offer",
                        "buy_units",
                        "bid_units",
                        "cancel_bid",
                        "sell_units"));
    }

    void invest(Turn turn) {
        turn.any(turn.read("public/finance.get_funds", ""), _ -> true).ifPresent(fund -> {
            BigDecimal amount = turn.amount(1_000, 100_000);
            finance.command(turn, "create_units", "'symbol': %s, 'amount': %s", fund.get("symbol"), amount);
        });
    }

    void redeem(Turn turn) {
        turn.any(holdings(turn.customer()))
                .filter(holding -> !isTranche(holding))
                .ifPresent(holding -> redeem(
                        turn,
                        holding,
                        turn.chance(0.4)
                                ? freeUnits(holding)
                                : 1 + turn.random().nextInt(freeUnits(holding))));
    }

    private void redeem(Turn turn, JsonNode holding, int units) {
        finance.command(turn, "redeem_units", "'symbol': %s, 'units': %d", holding.get("symbol"), units);
    }

    void leave(Turn turn) {
        Finance.read(turn.customer(), "get_holdings")
                .valueStream()
                .filter(holding -> !isTranche(holding))
                .forEach(holding -> redeem(turn, holding, freeUnits(holding)));
    }

    static boolean isTranche(JsonNode holding) {
        return text(holding, "symbol").startsWith("POOL");
    }

    static int freeUnits(JsonNode holding) {
        return whole(holding, "units") - whole(holding, "redeeming");
    }

    /** Returns a customer's holdings that have free units. */
    static List<JsonNode> holdings(Customer customer) {
        return Finance.read(customer, "get_holdings")
                .valueStream()
                .filter(holding -> freeUnits(holding) > 0)
                .toList();
    }

    private void trade(Turn seller, JsonNode holding) {
        seller.other().map(seller::as).ifPresent(buyer -> {
            JsonNode symbol = holding.get("symbol");
            int offered = 1 + seller.random().nextInt(freeUnits(holding));
            int units = 1 + seller.random().nextInt(offered);
            BigDecimal price = isTranche(holding) ? seller.amount(0.8, 1.05) : seller.amount(20, 30);
            boolean isBid = seller.chance(0.5);
            Turn owner = isBid ? buyer : seller;
            JsonNode deal = finance.command(owner, isBid ? "bid_units" : "offer_units", TERMS, symbol, offered, price);

            finance.command(
                    isBid ? seller : buyer,
                    isBid ? "sell_units" : "buy_units",
                    "'id': %s, 'units': %d",
                    deal.get("id"),
                    units);

            if (seller.chance(0.6)) {
                finance.act(owner, isBid ? "cancel_bid" : "cancel_offer", deal);
            }
        });
    }
}
