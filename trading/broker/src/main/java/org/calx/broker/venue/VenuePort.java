package org.calx.broker.venue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.broker.internal.VenueNews;
import org.calx.model.Side;

/**
 * The broker's connection to one venue. One thread at a time calls it, and no method may block. A request that cannot be sent is
 * dropped, never queued for the next connection: the broker notices the silence and reconciles.
 */
public interface VenuePort extends AutoCloseable {
    /** What a venue offers beyond limit and immediate-or-cancel orders. */
    enum Feature {
        FILL_OR_KILL,
        ICEBERG,
        AT_CLOSE,
        MIN_QUANTITY,
        QUOTE_REQUESTS,
        /** Two of the broker's orders may trade with each other. */
        SELF_MATCH
    }

    /** Constant, and available before {@link #start}. */
    Set<Feature> features();

    /** Connects in the background, reconnects until closed, and subscribes to these symbols. */
    void start(Set<String> symbols, VenueListener listener);

    /**
     * Called about every millisecond, for a port without threads of its own.
     *
     * @param nowNs since the epoch
     */
    default void poll(long nowNs) {}

    /** Sends an order. The broker never sends an id twice. */
    void send(ChildOrder order);

    /**
     * The same for one of several clients, who share the account's limits.
     *
     * @param closes whether it only reduces that client's position
     */
    default void sendFor(String client, ChildOrder order, boolean closes) {
        send(order);
    }

    /** Asks to cancel an order, possibly one of an earlier process, and possibly more than once. */
    void cancel(ChildOrder order);

    /**
     * Asks to lower a resting order's total quantity, so that it keeps its place in the queue. The venue's consent is reported as
     * {@link VenueNews.Reduced}. If the venue declines or cannot do it, the port cancels the order instead.
     */
    default void reduce(ChildOrder order, long totalLots) {
        cancel(order);
    }

    /** Exercises an option, once. The ledger reports the result, or {@link VenueNews.NotExercised} does. Only called if it {@link #follows}. */
    default void exercise(long requestId, String symbol, long lots) {}

    /**
     * Asks for the state and all fills of these orders, and for the account's positions and funds. The answer is one
     * {@link VenueListener#onReconciled}, or nothing if the venue cannot give all of it; the broker then asks again.
     */
    void reconcile(long requestId, List<ChildOrder> orders);

    /** Asks makers for firm quotes, which come as quotes or in the book. Only called with {@link Feature#QUOTE_REQUESTS}. */
    default void requestQuotes(long requestId, String symbol, Side side, long lots) {}

    /** Whether it reports the venue's listings, settlements and ledger. Constant, and available before {@link #start}. */
    default boolean follows() {
        return false;
    }

    /** Called after each connection to a port that {@link #follows}: it reports what the journal lacks, and every book and mark. */
    default void resume(VenueNews.Position position) {}

    /** Its clients' own accounts; empty if all orders go to the broker's. */
    default Optional<ClientAccounts> clientAccounts() {
        return Optional.empty();
    }

    @Override
    void close();
}
