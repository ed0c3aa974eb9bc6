package org.calx.fix.business;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.fix.store.Journal;
import org.calx.fix.store.Row;

/**
 * The orders of accounts that have a session: the open ones, and the latest closed ones and fills, for late cancels, status
 * requests and trade corrections. Every change is staged in the journal.
 */
final class Orders {
    private static final int MAX_CLOSED = 50_000;
    private static final int MAX_FILLS = 100_000;
    private static final String ORDER = "order ";
    private static final Pattern ORDER_ID = Pattern.compile("\\d{1,18}");
    private static final String FILL = "fill ";
    private static final String FORGOTTEN = "forgotten ";
    private static final int ALL_ACCOUNTS = -1;

    private final Journal journal;
    private final LongSupplier logClockNs;
    private final Map<Integer, Long> forgottenNsByAccount = new HashMap<>();
    private final Map<Long, Order> byId = new HashMap<>();
    private final Map<Name, Order> byName = new HashMap<>();
    private final SequencedSet<Order> closed = new LinkedHashSet<>();
    private final SequencedSet<Order> changed = new LinkedHashSet<>();
    private final SequencedMap<String, Long> orderIdByExecId = new LinkedHashMap<>();

    private record Name(long sessionId, String clOrdId) {}

    /** Restores the orders of a journal that reflects the log up to {@code restoredNs}. */
    Orders(Journal journal, long restoredNs, LongSupplier logClockNs) {
        this.journal = journal;
        this.logClockNs = logClockNs;
        journal.forEach(ORDER, (id, row) -> index(new Order(Long.parseLong(id), new Row(row))));
        journal.forEach(FILL, (execId, orderId) -> orderIdByExecId.put(execId, Long.valueOf(orderId)));
        journal.forEach(
                FORGOTTEN,
                (accountId, timeNs) -> forgottenNsByAccount.put(Integer.valueOf(accountId), Long.valueOf(timeNs)));

        // Earlier releases kept no times, and did not note whose orders they forgot.
        List<Order> undated =
                byId.values().stream().filter(order -> order.savedNs == 0).toList();
        undated.forEach(order -> order.savedNs = restoredNs);
        if (undated.size() >= MAX_CLOSED && forgottenNsByAccount.isEmpty()) {
            noteForgotten(ALL_ACCOUNTS, restoredNs);
        }
    }

    /** Returns the log's time up to which orders of an account's sessions may be forgotten; empty if none is. */
    Optional<Long> forgottenUntilNs(int accountId) {
        return Stream.of(accountId, ALL_ACCOUNTS)
                .map(forgottenNsByAccount::get)
                .filter(Objects::nonNull)
                .max(Long::compare);
    }

    /** Returns whether a request names its order by OrderID. */
    static boolean hasOrderId(Request request) {
        return ORDER_ID.matcher(request.body().text(Tag.ORDER_ID, "")).matches();
    }

    /** The order with this OrderID, or null. */
    Order byId(long orderId) {
        return byId.get(orderId);
    }

    /** The session's order with this ClOrdID in its chain, or null. */
    Order byClOrdId(FixSession session, String clOrdId) {
        return byName.get(new Name(session.id(), clOrdId));
    }

    /** The order of the request's account that it names by OrderID, else by the ClOrdID in a tag; or null. */
    Order named(Request request, int clOrdIdTag) {
        Order order = hasOrderId(request)
                ? byId(Long.parseLong(request.body().text(Tag.ORDER_ID)))
                : byClOrdId(request.session(), request.body().text(clOrdIdTag, ""));
        return order != null && order.accountId == request.accountId() ? order : null;
    }

    /** The order that a fill belongs to, or null. */
    Order byExecId(String execId) {
        return byId.get(orderIdByExecId.get(execId));
    }

    boolean hasOpen(FixSession session) {
        return byId.values().stream().anyMatch(order -> order.sessionId == session.id() && order.isOpen());
    }

    /** Notes a new or changed order. */
    void save(Order order) {
        order.savedNs = logClockNs.getAsLong();
        index(order);
        changed.add(order);
        if (closed.size() > MAX_CLOSED) {
            forget(closed.getFirst());
        }
    }

    /** Gives an order the ClOrdID of a replace or a cancel. @return the one before */
    String rename(Order order, String clOrdId) {
        unindex(order);
        String previous = order.ids().accept(clOrdId);
        save(order);
        return previous;
    }

    /** Lets the ClOrdID of a rejected request name its order. */
    void addRejected(Order order, String clOrdId) {
        unindex(order);
        order.ids().reject(clOrdId);
        save(order);
    }

    void saveFill(String execId, Order order) {
        orderIdByExecId.put(execId, order.orderId);
        journal.put(FILL + execId, Long.toString(order.orderId));
        if (orderIdByExecId.size() > MAX_FILLS) {
            journal.remove(FILL + orderIdByExecId.pollFirstEntry().getKey());
        }
    }

    void clear() {
        List.copyOf(byId.values()).forEach(this::forget);
        orderIdByExecId.keySet().forEach(execId -> journal.remove(FILL + execId));
        orderIdByExecId.clear();
    }

    /** Puts each order that was saved since the last call into the journal, once. */
    void stage() {
        while (!changed.isEmpty()) {
            Order order = changed.removeFirst();
            journal.put(ORDER + order.orderId, order.row());
        }
    }

    private void index(Order order) {
        byId.put(order.orderId, order);
        if (!order.isOpen()) {
            closed.add(order);
        }
        // A ClOrdID may be used again once its order is closed; a late report on the old order must not take it back.
        names(order)
                .forEach(name ->
                        byName.merge(name, order, (other, _) -> other.isOpen() && !order.isOpen() ? other : order));
    }

    private void unindex(Order order) {
        names(order).forEach(name -> byName.remove(name, order));
    }

    private static List<Name> names(Order order) {
        if (order.sessionId == 0 || order.isQuote) {
            return List.of();
        }
        return Stream.concat(order.ids().accepted().stream(), order.ids().later().stream())
                .map(clOrdId -> new Name(order.sessionId, clOrdId))
                .toList();
    }

    private void forget(Order order) {
        byId.remove(order.orderId);
        closed.remove(order);
        changed.remove(order);
        unindex(order);
        journal.remove(ORDER + order.orderId);
        if (order.sessionId != 0 && !order.isQuote) {
            noteForgotten(order.accountId, order.savedNs);
        }
    }

    private void noteForgotten(int accountId, long timeNs) {
        long latestNs = forgottenNsByAccount.merge(accountId, timeNs, Math::max);
        journal.put(FORGOTTEN + accountId, Long.toString(latestNs));
    }
}
