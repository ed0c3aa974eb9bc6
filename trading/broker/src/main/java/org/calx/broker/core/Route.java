package org.calx.broker.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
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
    record Query(long askedNs, long activity, List<Child> children) {}

    final Map<String, Listing> listings = new LinkedHashMap<>();
    final List<Child> live = new ArrayList<>();
    final List<Checkpoint.Fill> fills = new ArrayList<>();
    /** Corrections whose fill was not known when they came. */
    final List<VenueCorrection> earlyCorrections = new ArrayList<>();

    final NavigableMap<Long, Query> queries = new TreeMap<>();
    /** Differences from the venue that need a person, by their subject. */
    final Map<String, String> breaks = new TreeMap<>();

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

    String name() {
        return venue.name();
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
