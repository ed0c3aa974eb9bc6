package org.calx.broker.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;

/** The broker's connection to one venue, and its account there. */
final class Route {
    private static final int MAX_BREAKS = 100;

    enum Status {
        DISCONNECTED,
        RECONCILING,
        READY
    }

    /** A reconciliation that has been asked for. */
    record Query(long askedNs, long activity, List<Child> children, boolean hasAllAccounts) {}

    final Map<String, Listing> listings = new LinkedHashMap<>();
    final List<Child> live = new ArrayList<>();
    final List<Checkpoint.Fill> fills = new ArrayList<>();
    /** Corrections whose fill was not known when they came. */
    final List<VenueCorrection> earlyCorrections = new ArrayList<>();

    final NavigableMap<Long, Query> queries = new TreeMap<>();
    /** Differences from the venue that need a person, by their subject. */
    final Map<String, String> breaks = new TreeMap<>();

    /** The venue's terms, contract sizes, margin parameters, and reasons not to trade, by symbol. */
    final Map<String, Series> series = new LinkedHashMap<>();

    final Map<String, Long> sizeMicros = new TreeMap<>();
    final Map<String, VenueNews.Risk> risks = new TreeMap<>();
    final Map<String, String> unlisted = new TreeMap<>();
    final Map<String, VenueNews.Stress> stresses = new TreeMap<>();
    final Map<String, List<VenueNews.Part>> parts = new TreeMap<>();
    /** By product. */
    final Map<String, Long> baseTickMicros = new TreeMap<>();

    /** The broker's own account. */
    final VenueAccount main = new VenueAccount("");

    /** Clients' own accounts, by client. Positions, cash and equity elsewhere in this class include them. */
    final Map<String, VenueAccount> accounts = new TreeMap<>();

    /** The clients whose connected account is not used yet. */
    final Set<String> unbound = new TreeSet<>();

    /** The settlement prices of days that the broker has not ended yet, by day and symbol. */
    final NavigableMap<Long, Map<String, Long>> settlements = new TreeMap<>();

    /** The clients whose own accounts may have fills and rows that the broker has not seen. */
    List<String> unread = List.of();

    boolean follows;
    /** Whether it has reported its days since it connected. */
    boolean hasToday;
    /** Since when it has. */
    long todayNs;

    /** When it was last ready and had reported its days, or else when the broker started. */
    long reachedNs;
    /** The first business date that the venue has not settled, and the last one that it has; 0 if unknown. */
    long openDay;

    long settledDay;

    Setup.Venue venue;
    Status status = Status.DISCONNECTED;
    String reason = "";
    long askedNs;
    long reconciledNs;
    /** Counts children and fills, to tell whether a reconciliation raced with any. */
    long activity;
    /** Transfers, less fees and the value of all fills, in the venue's currency. */
    long cashMicros;
    /** As the venue last reported it, or null. */
    VenueState.Account account;
    /** Of the broker's own account; null until a followed venue has reported it. */
    VenueNews.Cover cover;

    VenueNews.DefaultFund fund = new VenueNews.DefaultFund(0, 0, 0);

    String name() {
        return venue.name();
    }

    /** Where a client's orders go. */
    VenueAccount accountOf(Client client) {
        return accounts.getOrDefault(client.name(), main);
    }

    /** The part of a listing's position that is in clients' own accounts. */
    long clientLots(Listing listing) {
        long lots = 0;
        for (VenueAccount own : accounts.values()) {
            lots += own.lots(listing);
        }
        return lots;
    }

    boolean offers(VenuePort.Feature feature) {
        return venue.features().contains(feature);
    }

    void flag(String subject, String text) {
        if (breaks.size() < MAX_BREAKS || breaks.containsKey(subject)) {
            breaks.put(subject, text);
        }
    }
}
