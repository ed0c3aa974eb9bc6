package org.calx.acceptance.simulator.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.margin.CreditSpreads;
import org.calx.model.CommoditySpreads;
import org.calx.model.VenueLimits;

/** Everything that the venue consists of, and what is said while a command changes it. */
final class ModelState {
    final Map<Integer, ModelSender> senders = new TreeMap<>();
    final Map<Integer, ModelMarket> markets = new TreeMap<>();
    final Map<Integer, ModelProduct> products = new TreeMap<>();
    final Map<Integer, ModelInstrument> instruments = new TreeMap<>();
    final Map<Integer, ModelAccount> accounts = new TreeMap<>();
    final Map<Integer, Long> freedAtTradeIds = new TreeMap<>();
    final Map<Integer, ExchangeEvent.AccountAssigned> assigned = new TreeMap<>();
    final ModelMoney money = new ModelMoney();
    final ModelPaymentTerms terms = new ModelPaymentTerms(this);
    final ModelGains gains = new ModelGains(this);
    final ModelProtectiveStops protective = new ModelProtectiveStops(this);
    final List<ExchangeEvent> said = new ArrayList<>();
    VenueLimits limits;
    long nowNs = Long.MIN_VALUE;
    long lastTradeId;
    int workingOrders;

    /** Whether orders in quote groups count for no more than the group may trade. */
    boolean capsQuotes;

    /** Whether the rules of protocol version 11 apply. */
    boolean isOpenVenue;

    /** Whether the rules of protocol version 12 apply. */
    boolean defaulterPaysFirst;

    /** Whether the rules of protocol version 13 apply. */
    boolean isThinVenue;

    /** How long a client order id outlasts its place among the last ones. */
    long resendWindowNs;

    /** Whether the rules of protocol version 14 apply. */
    boolean keepsPromises;

    /** Whether a client may pay its member more than the advances. */
    boolean clientsMaySettle;

    /** Whether a margin call cancels a defaulter's opening orders. */
    boolean callCancelsOpening;

    /** The ids that the exchange gave to the orders that the command at hand has made. */
    Deque<Long> newOrderIds = new ArrayDeque<>();

    CreditSpreads credits = CreditSpreads.NONE;

    /** Replaces the spreads between products, or makes the same ones ready for other charges. */
    void setSpreads(CommoditySpreads spreads) {
        credits = new CreditSpreads(spreads, id -> products.get(id).spreadCharges());
    }

    void say(ExchangeEvent event) {
        if (event != null) {
            said.add(event);
        }
    }

    void forget(ModelOrder order) {
        accounts.get(order.accountId).orders.remove(order);
        workingOrders--;
    }

    /** From version 11 on, no money leaves an account whose kill switch is active. */
    boolean isStoppedFromPaying(int accountId) {
        return isOpenVenue
                && accounts.containsKey(accountId)
                && accounts.get(accountId).isStopped();
    }
}
