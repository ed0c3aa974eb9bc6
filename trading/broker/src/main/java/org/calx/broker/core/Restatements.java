package org.calx.broker.core;

import java.util.List;
import java.util.ListIterator;
import org.calx.broker.venue.VenueCorrection;

/** Finds the fills that venues' busts and price adjustments mean, and has each correction booked once. */
final class Restatements {
    private final State state;
    private final Booking booking;

    Restatements(State state, Booking booking) {
        this.state = state;
        this.booking = booking;
    }

    void onCorrection(Route route, VenueCorrection correction) {
        if (state.references.putIfAbsent("restate " + route.name() + " " + correction.id(), 0L) == null
                && !book(route, correction, 0)) {
            route.earlyCorrections.add(correction);
            route.flag(subject(correction), "of fill " + correction.executionId() + " could not be booked");
        }
    }

    /** Applies to the route's newest fill the corrections that came before it. */
    void onFill(Route route) {
        int newest = route.fills.size() - 1;
        for (VenueCorrection correction : route.earlyCorrections) {
            if (book(route, correction, newest)) {
                route.breaks.remove(subject(correction));
            }
        }
    }

    private static String subject(VenueCorrection correction) {
        return "correction " + correction.id();
    }

    private boolean book(Route route, VenueCorrection correction, int fromIndex) {
        boolean isBust = correction.priceMicros() == VenueCorrection.BUSTED;
        boolean found = false;
        for (ListIterator<Checkpoint.Fill> fills = route.fills.listIterator(fromIndex); fills.hasNext(); ) {
            Checkpoint.Fill fill = fills.next();
            boolean isMeant = fill.executionId().equals(correction.executionId())
                    && (correction.childId() == 0 || correction.childId() == fill.childId());
            boolean isPlausible =
                    isBust || correction.priceMicros() > 0 && correction.priceMicros() / 10 <= fill.venueMicros();
            for (Listing listing : isMeant && isPlausible ? listingOf(route, fill) : List.<Listing>of()) {
                found = true;
                if (isBust) {
                    new Restatement(state, booking, listing, fill, null).book();
                    fills.remove();
                } else if (correction.priceMicros() != fill.venueMicros()) {
                    Checkpoint.Fill adjusted = fill.at(correction.priceMicros());
                    new Restatement(state, booking, listing, fill, adjusted).book();
                    fills.set(adjusted);
                }
            }
        }
        return found;
    }

    /** Empty if the configuration no longer has it. */
    private List<Listing> listingOf(Route route, Checkpoint.Fill fill) {
        String instrument = state.order(fill.orderId()).view().instrument();
        return route.listings.values().stream()
                .filter(listing -> listing.market.name().equals(instrument))
                .toList();
    }
}
