package org.calx.broker.core;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ClientAccounts;

/** Clients' own accounts at venues. Once a client is bound to one, none of its orders goes to the broker's account there. */
final class VenueAccounts {
    private static final String NOT_CONNECTED = "is not connected";

    private final State state;
    private final Children children;
    private final Credit credit;

    VenueAccounts(State state, Children children, Credit credit) {
        this.state = state;
        this.children = children;
        this.credit = credit;
    }

    void onState(Route route, VenueNews.AccountState news) {
        String name = news.client();
        route.breaks.remove(subject(name));
        route.unbound.remove(name);
        if (!news.fault().isEmpty()) {
            route.flag(subject(name), news.fault());
        }
        if (route.accounts.get(name) instanceof VenueAccount account) {
            setFault(route, account, news.fault());
        } else if (news.fault().isEmpty()) {
            route.unbound.add(name);
            bind(route);
        }
    }

    private void setFault(Route route, VenueAccount account, String fault) {
        account.fault = fault;
        route.askedNs = 0;
        if (fault.isEmpty()) {
            VenueNews.Position position = new VenueNews.Position(0, account.ledgerId, account.ledgerMs);
            state.call(route, port -> port.clientAccounts().ifPresent(all -> all.resume(account.client, position)));
        } else {
            List.copyOf(route.live).stream()
                    .filter(child -> child.account == account)
                    .forEach(children::lose);
        }
    }

    /** The port reports them again after it has connected. */
    static void onDisconnected(Route route) {
        route.unbound.clear();
        route.accounts.values().forEach(account -> account.fault = NOT_CONNECTED);
    }

    /** Lots in the broker's account could not be closed in another one, so a client is bound only while it has none. */
    void bind(Route route) {
        route.accounts.values().stream()
                .filter(own -> own.hidesLots() && !route.breaks.containsKey(subject(own.client)))
                .forEach(own -> route.flag(subject(own.client), own.fault));
        for (String name : List.copyOf(route.unbound)) {
            Client client = state.clients.get(name);
            if (client == null || client == state.house()) {
                route.flag(subject(name), "has a key, but there is no such client");
            } else if (!client.open.isEmpty() || hasSharedLots(client)) {
                route.flag(subject(name), "is used once the client has no positions and no orders");
            } else {
                route.unbound.remove(name);
                route.breaks.remove(subject(name));
                setFault(route, route.accounts.computeIfAbsent(name, VenueAccount::new), "");
            }
        }
    }

    private boolean hasSharedLots(Client client) {
        return client.account.positions().keySet().stream()
                .anyMatch(held -> client.account.lots(held) != ownLots(client, state.market(held)));
    }

    /** The lots of a client that its own accounts hold, by their ledgers. */
    static long ownLots(Client client, Market market) {
        long lots = 0;
        for (Listing listing : market.listings) {
            lots += listing.route.accounts.get(client.name()) instanceof VenueAccount own ? own.lots(listing) : 0;
        }
        return lots;
    }

    /** Whether a client has an account of its own at a venue of an instrument. */
    static boolean hasOwn(Client client, Market market) {
        return market.listings.stream().anyMatch(listing -> listing.route.accounts.containsKey(client.name()));
    }

    /** For each connected account, its part of these children and the money that the client may trade on. */
    Map<String, ClientAccounts.Query> queries(Route route, List<Child> asked) {
        Map<String, ClientAccounts.Query> queries = new TreeMap<>();
        route.accounts.forEach((name, account) -> {
            if (account.fault.isEmpty()) {
                Client client = state.client(name);
                // A Calx venue leaves options out of its equity.
                long funds = client.account.cashMicros(state)
                        + credit.floatingMicros(client)
                        - BackOffice.optionValueMicros(state, client)
                        + client.terms.creditLineMicros();
                queries.put(
                        name,
                        new ClientAccounts.Query(
                                orders(asked, account),
                                state.convert(Math.max(0, funds), state.setup.currency(), route.venue.currency())));
            }
        });
        return queries;
    }

    static List<ChildOrder> orders(List<Child> children, VenueAccount account) {
        return children.stream()
                .filter(child -> child.account == account)
                .map(child -> child.order)
                .toList();
    }

    private static String subject(String client) {
        return "account of " + client;
    }

    static List<Change.SavedAccount> save(State state) {
        return state.routes.values().stream()
                .flatMap(route -> route.accounts.values().stream()
                        .map(account -> new Change.SavedAccount(
                                route.name(), account.client, account.ledgerLots, account.ledgerId, account.ledgerMs)))
                .toList();
    }

    static void restore(State state, Change.SavedAccount saved) {
        VenueAccount account = state.route(saved.venue()).accounts.computeIfAbsent(saved.client(), VenueAccount::new);
        account.ledgerLots.putAll(saved.ledgerLots());
        account.ledgerId = saved.ledgerId();
        account.ledgerMs = saved.ledgerMs();
    }
}
