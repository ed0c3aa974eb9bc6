package org.calx.acceptance.thin;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.model.Currency;
import tools.jackson.databind.JsonNode;

/** An account, and its owner's own record of what was paid in. Money is in dollars, and lots are negative for a sale. */
final class Customer {
    /** As in the venue's published fees. */
    private static final BigDecimal SETTLEMENT_FEE_PER_LOT = new BigDecimal("0.40");

    final int accountId;
    final Client api;

    private final ThinVenue venue;
    private final String name;
    private BigDecimal paidIn = BigDecimal.ZERO;

    Customer(ThinVenue venue, String name, int accountId, Client api) {
        this.venue = venue;
        this.name = name;
        this.accountId = accountId;
        this.api = api;
    }

    /** What the Hedge page shows for an order. */
    JsonNode hedgeCash(int lots, BigDecimal price) {
        return api.call(
                "private/risk.get_hedge_cash",
                "'orders': [{%s, 'direction': '%s'}]".formatted(terms(lots, price), side(lots)));
    }

    void deposit(BigDecimal needed) {
        BigDecimal amount = needed.setScale(2, RoundingMode.UP);
        venue.operator.run("deposit", "--account", accountId, "--amount", amount.toPlainString(), "--currency", "USD");
        paidIn = paidIn.add(amount);
    }

    /** Takes out every whole dollar that the venue releases. */
    void withdrawAll() {
        BigDecimal amount = money("available_withdrawal_funds").setScale(0, RoundingMode.DOWN);
        String fields = "{\"accountId\": %d, \"currency\": \"USD\", \"amountMicros\": %d}"
                .formatted(accountId, amount.longValueExact() * Currency.MICROS);
        if (amount.signum() > 0 && venue.operator.tryRun("submit", "Withdraw", fields)) {
            paidIn = paidIn.subtract(amount);
        }
    }

    /** Sets what a service may hold of its cash. */
    void allow(String service, BigDecimal amount) {
        JsonNode agent = api.call("public/" + service + ".get_info", "").get("agent_id");
        api.call(
                "private/calx.set_allowance",
                "'currency': 'USD', 'amount': %s, 'agent_id': %s".formatted(amount, agent));
    }

    /** What services hold of its cash, which its equity leaves out. */
    BigDecimal held() {
        return api.call("private/calx.get_holds", "")
                .valueStream()
                .map(hold -> hold.get("held").decimalValue())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Enters a limit order, and returns how many of its lots traded at once. */
    int order(int lots, BigDecimal price) {
        return api.call("private/" + side(lots), terms(lots, price))
                .at("/order/filled_amount")
                .asInt();
    }

    void cancelAll() {
        api.call("private/cancel_all", "");
    }

    JsonNode summary() {
        return api.call("private/get_account_summary", "'currency': 'USD'");
    }

    BigDecimal money(String field) {
        return summary().get(field).decimalValue();
    }

    int positionLots() {
        return api.call("private/get_position", venue.instrument()).get("size").asInt();
    }

    BigDecimal paidIn() {
        return paidIn;
    }

    /** What the account is worth beyond what was paid in. */
    BigDecimal profit() {
        return money("equity").subtract(paidIn);
    }

    /** What its own trades have earned at a price, after their fees. */
    BigDecimal tradingProfitAt(BigDecimal price) {
        BigDecimal profit = BigDecimal.ZERO;
        for (JsonNode trade : trades()) {
            BigDecimal hours = ThinVenue.HOURS_PER_LOT.multiply(BigDecimal.valueOf(signedLots(trade)));
            profit = profit.add(
                            price.subtract(trade.get("price").decimalValue()).multiply(hours))
                    .subtract(trade.get("fee").decimalValue());
        }
        return profit;
    }

    /** The fee for holding the traded lots to expiry. */
    BigDecimal settlementFee() {
        int lots = trades().stream().mapToInt(Customer::signedLots).sum();
        return SETTLEMENT_FEE_PER_LOT.multiply(BigDecimal.valueOf(Math.abs(lots)));
    }

    private List<JsonNode> trades() {
        return api.call("private/get_user_trades_by_currency", "'currency': 'USD', 'count': 1000")
                .get("trades")
                .valueStream()
                .toList();
    }

    private static int signedLots(JsonNode trade) {
        return trade.get("amount").asInt()
                * ("buy".equals(trade.get("direction").asString()) ? 1 : -1);
    }

    private String terms(int lots, BigDecimal price) {
        return "%s, 'amount': %d, 'price': %s".formatted(venue.instrument(), Math.abs(lots), price);
    }

    private static String side(int lots) {
        return lots > 0 ? "buy" : "sell";
    }

    @Override
    public String toString() {
        return name;
    }
}
