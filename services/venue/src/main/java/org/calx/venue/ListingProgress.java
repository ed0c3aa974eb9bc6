package org.calx.venue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.calx.model.MarketPhase;
import org.calx.model.PolicyKind;
import org.calx.operations.calendar.ProductMonths;
import org.calx.operations.calendar.VenueCalendar;
import org.calx.operations.day.VenueTime;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** Whether the day runner and the publisher have made a venue's products tradable. */
public record ListingProgress(VenueMirror venue, VenueCalendar calendar) {
    /** The products of the calendar that cannot be listed until they have a first fixing. */
    public List<String> withoutPrice() {
        return venue.listings().products().stream()
                .filter(product -> months(product) != null && !hasPrice(product))
                .map(product -> product.spec.code())
                .toList();
    }

    /** Whether each product that has a price and is in its trading hours has instruments, and each of those a risk array. */
    public boolean isComplete() {
        return venue.listings().products().stream()
                .filter(product -> months(product) != null && hasPrice(product))
                .filter(this::isInSession)
                .allMatch(this::isTradable);
    }

    private boolean isInSession(ProductView product) {
        Instant now = VenueTime.of(venue);
        return product.market.phase() != MarketPhase.HALTED
                && calendar.markets()
                        .get(product.market.spec.code())
                        .session(LocalDate.ofEpochDay(product.market.businessDay()))
                        .filter(session -> !now.isBefore(session.opens()) && now.isBefore(session.closes()))
                        .isPresent();
    }

    private boolean isTradable(ProductView product) {
        List<InstrumentView> listed = instruments(product);
        return product.market.phase() != MarketPhase.CLOSED
                && !listed.isEmpty()
                && (product.policy().kind() != PolicyKind.SPAN
                        || listed.stream()
                                .allMatch(instrument -> instrument.spec.kind().hasLegs()
                                        || instrument.spec.payoff() != null
                                        || instrument.lossMicrosPerLot() != null));
    }

    /** A product's live instruments. */
    public List<InstrumentView> instruments(ProductView product) {
        return venue.listings().live().stream()
                .filter(instrument -> instrument.product == product)
                .toList();
    }

    private boolean hasPrice(ProductView product) {
        return months(product).hasReferencePrice()
                || product.fixings.last().isPresent()
                || !instruments(product).isEmpty();
    }

    private ProductMonths months(ProductView product) {
        return calendar.products().get(product.spec.code());
    }
}
