package org.calx.broker.core;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.broker.client.Series;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.ClientTerm;
import org.calx.broker.internal.Directory;
import org.calx.broker.internal.Exercise;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.bank.BankBook;
import org.calx.broker.setup.Setup;
import org.calx.model.Decimals;

/** Applies each {@link Change}, and saves what they have added to the state. */
final class Changes {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,31}");

    private final State state;
    private final Configurer configurer;
    private final Breaker breaker;
    private final DayEnd dayEnd;
    private final VenueLedger ledger;
    private final Exercises exercises;
    private final VenueAccounts accounts;

    Changes(
            State state,
            Configurer configurer,
            Breaker breaker,
            DayEnd dayEnd,
            VenueLedger ledger,
            Exercises exercises,
            VenueAccounts accounts) {
        this.accounts = accounts;
        this.state = state;
        this.configurer = configurer;
        this.breaker = breaker;
        this.dayEnd = dayEnd;
        this.ledger = ledger;
        this.exercises = exercises;
    }

    void apply(Change change) {
        switch (change) {
            case Change.Rules rules -> {
                state.isLegacy = false;
                state.followed = rules.followed();
            }
            case Change.Policy policy -> state.laterPolicy = policy;
            case Change.ExitRules rules -> state.exitRules = rules;
            case Change.IndependentOrders _ -> state.hasIndependentOrders = true;
            case Change.IndependentVenues _ -> state.hasIndependentVenues = true;
            case Change.SetFullName named -> setFullName(named.client(), named.fullName());
            case Change.RestoreClients saved -> restore(saved);
            case Change.News news -> onNews(state.route(news.venue()), news.news());
            case Change.BankStatement bank -> BackOffice.reconcile(state, bank.currency(), bank.statement());
            case Change.RestoreBank saved ->
                saved.books()
                        .forEach((currency, book) -> state.bankBook(currency).restore(book));
            case Change.EditClient edit -> edit(edit);
            case Change.SetLogin login -> setLogin(login.name(), login.login());
            case Change.ExerciseOption request -> exercises.request(request);
            case Change.Restore saved -> restore(saved);
        }
    }

    private void onNews(Route route, VenueNews news) {
        switch (news) {
            case VenueNews.Listed listed -> {
                for (Series series : listed.series()) {
                    route.series.put(series.name(), series);
                    route.unlisted.remove(series.name());
                }
                configurer.refresh();
            }
            case VenueNews.Sized sized -> {
                route.sizeMicros.put(sized.symbol(), sized.unitsPerLotMicros());
                route.unlisted.remove(sized.symbol());
                configurer.refresh();
            }
            case VenueNews.Unlisted unlisted -> {
                route.unlisted.put(unlisted.symbol(), unlisted.reason());
                configurer.refresh();
            }
            case VenueNews.Risks risks -> {
                route.risks.putAll(risks.risks());
                route.risks.keySet().retainAll(route.series.keySet());
                configurer.refresh();
            }
            case VenueNews.Stresses stated -> {
                route.stresses.putAll(stated.stresses());
                route.stresses.values().removeIf(VenueNews.Stress.NONE::equals);
                route.stresses.keySet().retainAll(route.series.keySet());
            }
            case VenueNews.Composed composed -> route.parts.putAll(composed.parts());
            case VenueNews.BaseTicks ticks -> route.baseTickMicros.putAll(ticks.micros());
            case VenueNews.Rejected rejected ->
                route.live.stream()
                        .filter(child -> child.order.id() == rejected.childId())
                        .forEach(child -> child.cause = rejected.cause());
            case VenueNews.Cover cover -> route.cover = cover;
            case VenueNews.DefaultFund fund -> route.fund = fund;
            case VenueNews.Unchanged _ -> {
                for (Listing listing : route.listings.values()) {
                    if (listing.mainFeed.book != null) {
                        breaker.onBook(listing, listing.mainFeed, listing.mainFeed.book);
                    }
                }
            }
            case VenueNews.Reopened reopened -> onReopened(route, reopened.symbol());
            case VenueNews.Reduced _ -> throw new IllegalArgumentException("it is about an order");
            case VenueNews.NotExercised answer -> exercises.onRejected(answer);
            case VenueNews.Days days -> dayEnd.onDays(route, days);
            case VenueNews.Ledger log -> log.rows().forEach(row -> ledger.book(route, route.main, row));
            case VenueNews.Unread unread -> route.unread = unread.clients();
            case VenueNews.AccountState account -> accounts.onState(route, account);
            case VenueNews.AccountLedger log -> {
                if (route.accounts.get(log.client()) instanceof VenueAccount account) {
                    log.rows().forEach(row -> ledger.book(route, account, row));
                }
            }
        }
    }

    private void onReopened(Route route, String symbol) {
        if (route.listings.get(symbol) instanceof Listing listing) {
            listing.rejectedUntilNs = 0;
            listing.rejectPauseNs = 0;
            if (state.hasIndependentOrders) {
                listing.market.open.forEach(open -> open.pausedUntilNs.remove(route.name()));
            }
        }
    }

    private static void checkName(String name) {
        State.require(
                name != null && NAME.matcher(name).matches(),
                "a name must have 1 to 32 letters, digits, dots or hyphens of ASCII; a client's full name may have any others");
        State.require(!Setup.HOUSE.equals(name) && !"operator".equals(name), name + " is a reserved name");
    }

    private void edit(Change.EditClient edit) {
        String name = edit.name();
        checkName(name);
        State.require(
                !(state.logins.get(name) instanceof Directory.Login login && login.isStaff()),
                name + " is a member of staff");
        Setup.Client before = state.clients.containsKey(name)
                ? state.client(name).terms
                : ClientTerm.client(name, "", term -> term.otherwise);
        String manager = Objects.requireNonNullElse(edit.manager(), before.manager());
        State.require(
                manager.isEmpty() || state.clients.containsKey(manager) && !Setup.HOUSE.equals(manager),
                "the manager must be one of the clients");
        Setup.Client terms = ClientTerm.client(name, manager, term -> {
            long value = edit.values().getOrDefault(term.key(), term.of(before));
            State.require(
                    value >= term.min && value <= term.max,
                    term.key() + " must be from " + Decimals.format(term.min, term.digits, 0) + " to "
                            + Decimals.format(term.max, term.digits, 0));
            return value;
        });
        Setup.Client inFile = state.fileSetup.clients().stream()
                .filter(client -> client.name().equals(name))
                .findFirst()
                .orElse(null);
        state.editedClients.put(name, new Change.Edited(terms, inFile));
        configurer.refresh();
    }

    private void setFullName(String client, String fullName) {
        state.client(client);
        State.require(Change.SetFullName.isValid(fullName), Change.SetFullName.RULE);
        state.fullNames.compute(client, (_, _) -> fullName.isBlank() ? null : fullName.strip());
    }

    private void setLogin(String name, Directory.Login login) {
        checkName(name);
        if (login.isStaff()) {
            State.require(!state.clients.containsKey(name), name + " is a client");
            State.require(
                    !login.hash().isEmpty() || state.logins.containsKey(name), "there is no member of staff " + name);
        } else {
            state.client(name);
        }
        state.logins.put(name, login);
        configurer.refresh();
    }

    /** @param checkpoint of the same moment */
    Change.Restore save(Checkpoint checkpoint) {
        Map<String, Change.SavedVenue> venues = new TreeMap<>();
        state.routes.forEach((name, route) -> venues.put(
                name,
                new Change.SavedVenue(
                        route.series,
                        route.sizeMicros,
                        route.risks,
                        route.main.ledgerLots,
                        route.openDay,
                        route.settledDay,
                        route.main.ledgerId,
                        route.main.ledgerMs)));
        Map<String, List<Long>> bias = new TreeMap<>(state.oddLots.orderBias);
        bias.keySet()
                .retainAll(checkpoint.orders().stream()
                        .map(order -> Long.toString(order.view().orderId()))
                        .collect(Collectors.toSet()));
        Map<String, Long> basis = new TreeMap<>();
        state.markets.forEach((name, market) -> basis.put(name, market.basisMicros));
        return new Change.Restore(
                venues,
                state.editedClients,
                state.logins,
                state.clients.values().stream()
                        .map(client -> client.call)
                        .filter(Objects::nonNull)
                        .toList(),
                state.oddLots.owed,
                bias,
                basis,
                state.exercises.values().stream()
                        .filter(part -> part.status() == Exercise.Status.PENDING
                                || state.nowNs - part.sentNs() < Configurer.KEPT_NS)
                        .toList());
    }

    private void restore(Change.Restore saved) {
        saved.venues().forEach((name, venue) -> {
            Route route = state.route(name);
            route.series.putAll(venue.series());
            route.sizeMicros.putAll(venue.sizeMicros());
            route.risks.putAll(venue.risks());
            route.main.ledgerLots.putAll(venue.ledgerLots());
            route.openDay = venue.openDay();
            route.settledDay = venue.settledDay();
            route.main.ledgerId = venue.ledgerId();
            route.main.ledgerMs = venue.ledgerMs();
        });
        state.editedClients.putAll(saved.clients());
        state.logins.putAll(saved.logins());
        saved.exercises().forEach(part -> state.exercises.put(part.exerciseId(), part));
        saved.calls().forEach(call -> state.client(call.client()).call = call);
        state.oddLots.owed.putAll(saved.oddLots());
        state.oddLots.orderBias.putAll(saved.orderBias());
        saved.basisMicros().forEach((name, micros) -> state.market(name).basisMicros = micros);
    }

    /** Days that passed during a stop may end before a venue has stated these again, and a venue may stay down. */
    Stream<Input> saveNews() {
        return state.routes.values().stream().flatMap(route -> Stream.of(
                        new VenueNews.Stresses(route.stresses),
                        new VenueNews.Composed(route.parts),
                        route.cover,
                        route.fund)
                .filter(Objects::nonNull)
                .map(news -> new Input.Extended(new Change.News(route.name(), news))));
    }

    Change.RestoreBank saveBank() {
        Map<String, BankBook.Saved> books = new TreeMap<>();
        state.bankBooks.forEach((currency, book) -> books.put(currency, book.save()));
        return new Change.RestoreBank(books);
    }

    Change.RestoreClients saveClients() {
        Map<String, Change.Stated> stated = new TreeMap<>(state.stated);
        stated.keySet()
                .retainAll(state.clients.values().stream()
                        .flatMap(client -> Stream.concat(
                                client.statements.stream(), Stream.of(client.account.statement("", state))))
                        .flatMap(ChineseText::instruments)
                        .collect(Collectors.toSet()));
        return new Change.RestoreClients(state.fullNames, VenueAccounts.save(state), stated);
    }

    private void restore(Change.RestoreClients saved) {
        state.fullNames.putAll(saved.fullNames());
        state.stated.putAll(saved.stated());
        saved.accounts().forEach(account -> VenueAccounts.restore(state, account));
    }
}
