package org.calx.broker.core;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.ClientAccounts;
import org.calx.broker.venue.VenueState;

/** Compares the broker's orders, fills and positions with a venue's: on connecting, on a timeout and at intervals. */
final class Reconciler {
    private static final int MAX_QUERIES = 8;

    private final State state;
    private final Children children;
    private final VenueAccounts accounts;

    Reconciler(State state, Children children, VenueAccounts accounts) {
        this.accounts = accounts;
        this.state = state;
        this.children = children;
    }

    void onConnected(Route route) {
        onDisconnected(route, "");
        route.status = Route.Status.RECONCILING;
        if (route.follows) {
            VenueNews.Position position = new VenueNews.Position(
                    Math.min(route.openDay, state.day), route.main.ledgerId, route.main.ledgerMs);
            state.call(route, port -> port.resume(position));
        }
        ask(route);
    }

    void onDisconnected(Route route, String reason) {
        route.status = Route.Status.DISCONNECTED;
        route.reason = reason;
        route.hasToday = false;
        route.queries.clear();
        VenueAccounts.onDisconnected(route);
        List.copyOf(route.live).forEach(children::lose);
    }

    void onTime(Route route) {
        boolean overdue = children.onTime(route);
        if (route.status == Route.Status.DISCONNECTED) {
            return;
        }
        accounts.bind(route);
        boolean urgent = route.status == Route.Status.RECONCILING
                || !route.accounts.isEmpty() && !route.queries.isEmpty()
                || route.live.stream().anyMatch(child -> child.status == Child.Status.UNKNOWN);
        long intervalNs = urgent ? state.policy().timeoutNs() : state.policy().reconcileEveryNs();
        if (overdue) {
            route.status = Route.Status.RECONCILING;
        }
        if (overdue || state.nowNs - route.askedNs >= intervalNs) {
            ask(route);
        }
    }

    private void ask(Route route) {
        long id = state.nextId();
        List<Child> asked = route.live.stream()
                .filter(child -> child.status != Child.Status.HELD && child.account.fault.isEmpty())
                .toList();
        List<ChildOrder> orders = VenueAccounts.orders(asked, route.main);
        Map<String, ClientAccounts.Query> queries = accounts.queries(route, asked);
        route.askedNs = state.nowNs;
        route.queries.put(
                id,
                new Route.Query(
                        state.nowNs,
                        route.activity,
                        asked,
                        route.accounts.values().stream().noneMatch(VenueAccount::hidesLots)));
        if (route.queries.size() > MAX_QUERIES) {
            route.queries.pollFirstEntry();
        }
        state.call(route, port -> port.clientAccounts()
                .ifPresentOrElse(all -> all.reconcile(id, orders, queries), () -> port.reconcile(id, orders)));
    }

    void onReconciled(Route route, long requestId, VenueState answer) {
        Route.Query query = route.queries.get(requestId);
        if (query == null) {
            return;
        }
        route.queries.headMap(requestId, true).clear();
        boolean quiet = query.activity() == route.activity;
        answer.fills().forEach(fill -> children.onFill(route, fill));
        Set<Long> known = new HashSet<>();
        for (ChildReport report : answer.orders()) {
            known.add(report.childId());
            cancelIfDuplicate(route, query, report);
            children.onReport(route, report);
        }
        for (Child child : query.children()) {
            if (child.status != Child.Status.DONE && !known.contains(child.order.id())) {
                onMissing(child, query);
            }
        }
        route.status = Route.Status.READY;
        route.reconciledNs = state.nowNs;
        route.account = query.hasAllAccounts() ? answer.account() : null;
        route.listings.values().forEach(listing -> listing.fundedLots = listing.positionLots);
        // A fill during the query could be in one side's position and not yet in the other's.
        if (answer.account() != null && quiet && query.hasAllAccounts()) {
            route.listings.forEach((symbol, listing) -> comparePosition(symbol, listing, answer.account()));
        }
    }

    /** A live report may be late, but an answer is not: what rests under the id of a child that had ended before the question is a second order. */
    private void cancelIfDuplicate(Route route, Route.Query query, ChildReport report) {
        Child child = children.find(route, report.childId());
        if (report.status() == ChildReport.Status.WORKING
                && child != null
                && child.status == Child.Status.DONE
                && child.order.sentNs() < query.askedNs()
                && !query.children().contains(child)) {
            route.flag("order " + report.childId(), "is open at the venue after it has ended, and is being cancelled");
            children.sendCancel(child);
        }
    }

    private void onMissing(Child child, Route.Query query) {
        if (query.askedNs() - child.order.sentNs() < state.policy().lostAfterNs()) {
            return;
        }
        if (child.acknowledgedNs == 0) {
            child.reason = "never reached the venue";
            children.close(child);
        } else {
            children.lose(child);
            child.listing.route.flag("order " + child.order.id(), "was accepted, but the venue no longer knows it");
        }
    }

    private static void comparePosition(String symbol, Listing listing, VenueState.Account account) {
        long ours = listing.positionLots / listing.contract.lotSize();
        long theirs = account.positionLots().getOrDefault(symbol, 0L);
        // An expiry is booked only when its day ends.
        if (ours == theirs || listing.expiry != null) {
            listing.route.breaks.remove("position " + symbol);
        } else {
            listing.route.flag("position " + symbol, "is " + theirs + " at the venue, and " + ours + " at the broker");
        }
    }
}
