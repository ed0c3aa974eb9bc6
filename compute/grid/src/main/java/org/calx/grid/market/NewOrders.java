package org.calx.grid.market;

import java.time.Instant;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.api.Trading.OrderTerms;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.service.method.ApiException;

/** Checks the terms of a bid or an offer, and makes an order that is not yet stored. */
record NewOrders(Grid grid, Matcher matcher) {
    private static final int MAX_OPEN_PER_ACCOUNT = 10_000;
    private static final int USUAL_NODE_GPUS = 8;

    /** @throws ApiException naming the parameter that is wrong */
    Order order(int accountId, OrderSide side, String requestId, String model, OrderTerms terms) {
        Order order = new Order();
        order.accountId = accountId;
        order.requestId = requestId;
        order.side = side;
        order.window = window(
                model, terms.nodeGpus().orElse(Math.min(terms.gpus(), USUAL_NODE_GPUS)), terms.startS(), terms.hours());
        order.nodes = terms.gpus() / order.window.nodeGpus();
        order.priceMicros = Amounts.micros("price", terms.price());
        order.expiresS = terms.expiresS().orElse(terms.startS());
        order.allOrNothing = terms.allOrNothing();
        if (terms.gpus() % order.window.nodeGpus() != 0) {
            throw ApiException.invalid(
                    "gpus", "must be whole nodes of " + order.window.nodeGpus() + "; set node_gpus for another size");
        }
        if (order.expiresS <= grid.nowS() || order.expiresS > terms.startS()) {
            throw ApiException.invalid("expires_s", "must be in the future, and not after the window's start");
        }
        // Rejects a value that is too large for a lease.
        order.window.valueMicros(order.priceMicros, order.nodes);
        Account account = grid.accounts.get(accountId);
        if (account != null && account.orders.size() >= MAX_OPEN_PER_ACCOUNT) {
            throw GridErrors.LIMIT_REACHED.because("an account has at most " + MAX_OPEN_PER_ACCOUNT + " open orders");
        }
        return order;
    }

    Window window(String model, int nodeGpus, long startS, int hours) {
        if (!model.matches("[A-Za-z0-9][\\w. -]*")) {
            throw ApiException.invalid("model", "must be a name such as H100");
        }
        if (startS % Amounts.HOUR_S != 0 || startS <= grid.nowS() || startS > grid.nowS() + Want.MAX_AHEAD_S) {
            throw ApiException.invalid(
                    "start_s",
                    "must be a whole hour within 366 days after the venue's time, "
                            + Instant.ofEpochSecond(grid.nowS()));
        }
        return new Window(matcher.offeredName(model), nodeGpus, startS, startS + hours * Amounts.HOUR_S);
    }
}
