package org.calx.broker.core;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.bank.BankBook;
import org.calx.broker.money.Statement;

/** Books the rows of a followed venue's transaction log that no order, settlement price or correction explains. */
final class VenueLedger {
    /** Booked from fills, prices and corrections. */
    private static final Set<String> KNOWN = Set.of(VenueNews.Row.OWN_TRADE, "settlement", "correction");

    private final State state;
    private final Moves moves;
    private final Credit credit;
    private final Exercises exercises;

    VenueLedger(State state, Moves moves, Credit credit, Exercises exercises) {
        this.credit = credit;
        this.exercises = exercises;
        this.state = state;
        this.moves = moves;
    }

    void book(Route route, VenueAccount account, VenueNews.Row row) {
        if (row.id() <= account.ledgerId) {
            return;
        }
        account.ledgerId = row.id();
        account.ledgerMs = row.timestampMs();
        Listing listing = route.listings.get(row.symbol());
        if (listing != null) {
            bookPosition(listing, account, row);
        } else if (VenueNews.Row.OPENING.equals(row.type()) && account.isClients()) {
            pay(route, Statement.Kind.PAYMENT, row, row.cashMicros());
            // The account can be funded from now on.
            route.askedNs = 0;
        } else if (VenueNews.Row.OPENING.equals(row.type())) {
            open(route, row);
        } else if ("deposit".equals(row.type()) || "withdrawal".equals(row.type())) {
            route.cashMicros += row.cashMicros();
            state.bookAtBank(
                    route.venue.currency(),
                    -row.cashMicros(),
                    route.name(),
                    reference(route, row),
                    BankBook.TRANSIT_DAYS);
            route.askedNs = 0;
            payFee(route, row);
        } else {
            pay(route, Statement.Kind.VENUE_CASH, row, row.cashMicros());
            payFee(route, row);
            if (row.positionLots() != 0) {
                route.flag("position " + row.symbol(), "is at the venue, but the broker does not trade it");
            }
        }
    }

    /** What is at a new venue is the broker's own money, until clients' deposits are moved there. */
    private void open(Route route, VenueNews.Row row) {
        route.listings.forEach((symbol, listing) ->
                route.main.ledgerLots.put(symbol, listing.positionLots / listing.contract.lotSize()));
        if (route.cashMicros == 0) {
            pay(route, Statement.Kind.PAYMENT, row, row.cashMicros());
        }
    }

    private void bookPosition(Listing listing, VenueAccount account, VenueNews.Row row) {
        Route route = listing.route;
        long before = account.ledgerLots.getOrDefault(row.symbol(), 0L);
        if (!KNOWN.contains(row.type())) {
            payFee(route, row);
            bookMove(listing, account, row, before);
        }
        account.ledgerLots.put(row.symbol(), row.positionLots());
    }

    private void bookMove(Listing listing, VenueAccount account, VenueNews.Row row, long before) {
        Route route = listing.route;
        long change = row.positionLots() - before;
        boolean isCascade = "cascade".equals(row.type())
                && state.markets.values().stream().anyMatch(whole -> whole.cascadesInto(listing.market));
        if ("delivery".equals(row.type()) || isCascade || change == 0) {
            return;
        }
        Market market = listing.market;
        int sign = Long.signum(before);
        long closedLots = Math.clamp(-Long.signum(change) * before, 0, Math.abs(change)) * listing.contract.lotSize();
        boolean isExercise = "exercise".equals(row.type());
        boolean isPassedOn = isExercise
                && moves.isExercisable(market)
                && !(sign > 0 && exercises.onExercised(listing, account, closedLots));
        Map<Client, Long> shares = new LinkedHashMap<>();
        if (account.isClients() && (isPassedOn || !isExercise)) {
            // What a venue does to a client's own account is that client's alone.
            shares.put(state.client(account.client), -change * listing.contract.lotSize());
        } else if (isPassedOn || !isExercise) {
            shares.putAll(
                    isPassedOn ? moves.proRata(market, sign, closedLots) : closeOutShares(market, sign, closedLots));
        }
        moves.atVenue(listing, change * listing.contract.lotSize(), row.priceMicros(), reference(route, row));
        if (!isExercise) {
            shares.forEach((client, lots) ->
                    moves.toClient(client, market, -lots, listing.conversion.toCommon(row.priceMicros()), "close-out"));
            shares.remove(state.house());
            route.flag(
                    "row " + row.id(),
                    "moved %d lots of %s without an order (%s); %d went to clients and the rest to the house"
                            .formatted(change, row.symbol(), row.type(), total(shares)));
        } else {
            // The future of an exercise has a row of its own, and reaches the clients with the option's.
            shares.forEach((client, lots) -> moves.exercise(client, market, lots));
        }
    }

    /** The house loses its lots first, and a client whose margin is covered last. */
    private Map<Client, Long> closeOutShares(Market market, int sign, long lots) {
        Map<Client, Long> shares = moves.proRata(market, sign, lots, client -> client == state.house());
        shares.putAll(moves.proRata(
                market,
                sign,
                lots - total(shares),
                client -> !shares.containsKey(client) && credit.deficitMicros(client) > 0));
        shares.putAll(moves.proRata(market, sign, lots - total(shares), client -> !shares.containsKey(client)));
        return shares;
    }

    private static long total(Map<Client, Long> shares) {
        return shares.values().stream().mapToLong(Math::abs).sum();
    }

    private void payFee(Route route, VenueNews.Row row) {
        pay(route, Statement.Kind.VENUE_FEE, row, -row.feeMicros());
    }

    private void pay(Route route, Statement.Kind kind, VenueNews.Row row, long amountMicros) {
        route.cashMicros += amountMicros;
        route.askedNs = amountMicros == 0 ? route.askedNs : 0;
        state.house().account.post(state.nowNs, kind, reference(route, row), route.venue.currency(), amountMicros);
    }

    private static String reference(Route route, VenueNews.Row row) {
        return route.name() + " " + row.type() + " " + row.id();
    }
}
