package org.calx.broker.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.Series;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.Directory;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.money.Amounts;
import org.calx.broker.setup.Setup;
import org.calx.model.Decimals;

/** Adds to the file's configuration what followed venues have listed and operators have changed, and checks it against the venues. */
final class Overlay {
    private final State state;

    Overlay(State state) {
        this.state = state;
    }

    /** The configuration in force. */
    Setup merge(Setup file) {
        Map<String, Setup.Product> products = new LinkedHashMap<>();
        file.products().forEach(product -> products.put(product.instrument().name(), product));
        List<Setup.Venue> venues =
                file.venues().stream().map(venue -> merge(venue, products)).toList();
        Map<String, Setup.Client> clients = new LinkedHashMap<>();
        file.clients().forEach(client -> clients.put(client.name(), client));
        // An operator's terms stay until the file changes that client.
        state.editedClients
                .entrySet()
                .removeIf(edit -> !Objects.equals(edit.getValue().inFile(), clients.get(edit.getKey())));
        state.editedClients.forEach((name, edit) -> clients.put(name, edit.terms()));
        return new Setup(
                file.currency(),
                file.rateNanos(),
                List.copyOf(products.values()),
                venues,
                List.copyOf(clients.values()),
                file.policy());
    }

    private Setup.Venue merge(Setup.Venue venue, Map<String, Setup.Product> products) {
        Route route = state.routes.get(venue.name());
        if (route == null || !state.followed.contains(venue.name())) {
            return venue;
        }
        List<Setup.Contract> contracts = new ArrayList<>(venue.contracts());
        for (Series series : route.series.values()) {
            String name = series.name();
            if (venue.contracts().stream()
                    .noneMatch(contract -> contract.symbol().equals(name)
                            || contract.instrument().equals(name))) {
                products.computeIfAbsent(name, _ -> product(series));
                contracts.add(new Setup.Contract(
                        name,
                        name,
                        1,
                        Setup.ONE_NANOS,
                        series.tickMicros(),
                        series.takerFeeMicros(),
                        series.makerFeeMicros()));
            }
        }
        return new Setup.Venue(
                venue.name(), venue.currency(), venue.latencyNs(), venue.dark(), venue.features(), contracts);
    }

    /** The venue that listed it first defines it; one that differs gets a fault. */
    private Setup.Product product(Series series) {
        Market known = state.markets.get(series.name());
        boolean isKept = known != null
                && (known.hasPortfolioMargin
                        || !known.open.isEmpty()
                        || known.listings.stream().anyMatch(listing -> listing.positionLots != 0));
        VenueNews.Risk risk = risk(series.name());
        return new Setup.Product(
                new Instrument(
                        series.name(),
                        isKept ? known.instrument().currency() : series.currency(),
                        isKept ? known.instrument().unitsPerLot() : series.unitsPerLot(),
                        series.tickMicros(),
                        risk == null ? 0 : Margins.outrightMicros(risk)),
                -1,
                List.of(1L),
                List.of());
    }

    private VenueNews.Risk risk(String symbol) {
        return state.routes.values().stream()
                .map(route -> route.risks.get(symbol))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Derives from the configuration in force what markets and listings know of their venues. */
    void describe() {
        Set<String> inFile = state.fileSetup.products().stream()
                .map(product -> product.instrument().name())
                .collect(Collectors.toSet());
        Map<String, Series> series = new TreeMap<>();
        state.routes.values().forEach(route -> route.follows = state.followed.contains(route.name()));
        for (Market market : state.markets.values()) {
            market.listings.forEach(listing -> listing.fault = fault(listing));
            market.isFollowed = market.listings.stream().anyMatch(listing -> listing.route.follows);
            market.hasPortfolioMargin = !inFile.contains(market.name());
            market.risk = risk(market.name());
            compose(market);
            market.series = market.listings.stream()
                    .map(listing -> listing.route.series.get(listing.contract.symbol()))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
            state.stated.put(
                    market.name(),
                    new Change.Stated(
                            market.instrument().currency(), market.instrument().unitsPerLot(), market.isOption()));
            if (market.series != null) {
                series.put(market.name(), market.series);
            }
        }
        state.directory = new Directory(state.setup, Map.copyOf(series), Map.copyOf(state.logins));
    }

    private void compose(Market market) {
        List<VenueNews.Part> parts = market.listings.stream()
                .map(listing -> listing.route.parts.get(market.name()))
                .filter(stated -> stated != null && market.hasPortfolioMargin)
                .findFirst()
                .orElse(null);
        market.isComposed = parts != null;
        market.isSpread = market.isComposed && parts.stream().anyMatch(part -> part.lots() < 0);
        boolean isListed = market.isComposed && parts.stream().allMatch(part -> isListedBeside(market, part.symbol()));
        market.parts = isListed
                ? parts.stream()
                        .map(part -> new Market.Part(state.market(part.symbol()), part.lots()))
                        .toList()
                : List.of();
    }

    private static boolean isListedBeside(Market whole, String symbol) {
        return whole.listings.stream()
                .allMatch(listing -> listing.route.listings.get(symbol) instanceof Listing part
                        && part.market.name().equals(symbol));
    }

    private static String fault(Listing listing) {
        Setup.Contract contract = listing.contract;
        Route route = listing.route;
        if (route.unlisted.containsKey(contract.symbol())) {
            return "cannot be traded: " + route.unlisted.get(contract.symbol());
        }
        Series series = route.series.get(contract.symbol());
        Long theirs = series == null
                ? route.sizeMicros.get(contract.symbol())
                : Long.valueOf(series.unitsPerLot() * Amounts.MILLION);
        long ours = Amounts.floor(
                listing.market.instrument().unitsPerLot() * contract.lotSize() * Amounts.MILLION,
                contract.scaleNanos(),
                Setup.ONE_NANOS);
        if (theirs != null && theirs != ours) {
            return "has %s units in a lot, but units-per-lot, lot-size and price-scale give %s"
                    .formatted(Decimals.format(theirs, 6, 0), Decimals.format(ours, 6, 0));
        }
        if (series != null && !series.currency().equals(route.venue.currency())) {
            return "is in " + series.currency() + ", but the venue's currency is " + route.venue.currency();
        }
        if (series != null && contract.tickMicros() % series.tickMicros() != 0) {
            return "has a tick of %s, of which %s is no multiple"
                    .formatted(
                            Decimals.format(series.tickMicros(), 6, 0), Decimals.format(contract.tickMicros(), 6, 0));
        }
        return "";
    }
}
