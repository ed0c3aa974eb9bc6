package org.calx.maker;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.calx.model.Side;

/**
 * A connection to a venue elsewhere that only cancels and asks, for {@link Panic}. Unlike a {@link Venue} it waits for each answer, and knows all
 * orders of the account, whoever has sent them. Each method throws a {@link VenueRefusal} if the venue refuses or does not answer. Prices and lots
 * are the venue's own numbers.
 */
public interface EmergencyLine extends AutoCloseable {

    /** An order that rests. @param lots what is left of it @param price null if it has none */
    record Order(String symbol, Side side, BigDecimal lots, BigDecimal price) {}

    /** A trade of the account. @param time by the venue's clock */
    record Fill(String symbol, Side side, BigDecimal lots, BigDecimal price, Instant time) {}

    /** Logs on and takes all orders away, before it waits for anything else. Returns only if the venue tells of none that is left. */
    void cancelAll();

    /** What the venue lists of the maker's products. */
    Collection<? extends ListedInstrument> listed();

    /** The orders as they were just before {@link #cancelAll}. */
    List<Order> cancelled();

    /** Signed lots by symbol. */
    Map<String, BigDecimal> positions();

    /** At least those after a time. */
    List<Fill> fills(Instant after);

    @Override
    void close();
}
