package org.calx.broker.venue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.broker.internal.VenueNews;
import org.calx.model.PositionEffect;

/**
 * The accounts that clients have of their own at a venue, with the broker as their clearing member. The port reports each with
 * {@link VenueNews.AccountState}. The rules of {@link VenuePort} apply.
 */
public interface ClientAccounts {
    /** The requests that one account takes; see {@link VenuePort}. */
    interface Orders {
        /** Sends an order. */
        void send(ChildOrder order);

        /** Sends an order with its client's position effect, if the venue knows effects. */
        default void send(ChildOrder order, PositionEffect effect) {
            send(order);
        }

        /** Asks to cancel an order. */
        void cancel(ChildOrder order);

        /** Asks to lower a resting order's total quantity. */
        void reduce(ChildOrder order, long totalLots);

        /** Exercises an option, once. */
        void exercise(long requestId, String symbol, long lots);
    }

    /**
     * What a reconciliation asks of an account.
     *
     * @param orders its live children
     * @param wantedMicros the equity that it should have, in the venue's currency
     */
    record Query(List<ChildOrder> orders, long wantedMicros) {}

    /** A client's account; empty if the port has no key for it. */
    Optional<Orders> of(String client);

    /** Called after each connection of an account: the port reports the ledger rows that the journal lacks. */
    void resume(String client, VenueNews.Position position);

    /**
     * As {@link VenuePort#reconcile}, over the broker's own account and these. Positions and equity are their sums, and the available
     * funds are those of the broker's own.
     *
     * @param queries by client
     */
    void reconcile(long requestId, List<ChildOrder> ownOrders, Map<String, Query> queries);
}
