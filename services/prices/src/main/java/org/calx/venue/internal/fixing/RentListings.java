package org.calx.venue.internal.fixing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.index.venue.DueFixings;
import org.calx.index.venue.IndexValue;
import org.calx.table.internal.Underlying;
import org.calx.view.Listings;
import org.calx.view.ProductView;

/**
 * Keeps the first fixing, which lists its months, from a product on the venue's rents until moving that index costs as much as the
 * allowed position could gain. The venue's thread and the index's thread share it.
 */
public final class RentListings {
    private static final long LOT_HOURS = 730;

    private volatile Set<String> waiting = Set.of();
    private volatile Set<String> listed = Set.of();
    private volatile List<String> advice = List.of();

    /** Notes which products have fixings. */
    public void observe(Listings listings, DueFixings.Terms terms) {
        Set<String> without = new TreeSet<>();
        Set<String> with = new TreeSet<>();
        for (ProductView product : listings.products()) {
            String benchmark = terms.underlyings().apply(product.spec).benchmark();
            if (Underlying.isOfRents(benchmark)) {
                (product.fixings.last().isPresent() ? with : without).add(benchmark);
            }
        }
        listed = with;
        waiting = without;
    }

    /**
     * The prints on which products may settle.
     *
     * @param state null before the first run
     * @param minLots the position that a listing must allow
     */
    public Stream<IndexValue> admitted(List<IndexValue> prints, IndexState state, int minLots) {
        Set<String> admitted = new HashSet<>(listed);
        List<String> reasons = new ArrayList<>();
        for (String index : waiting) {
            long lots = prints.stream()
                    .filter(value -> value.index().equals(index))
                    .max(Comparator.comparing(IndexValue::date))
                    .map(value -> costHours(state, value) / LOT_HOURS)
                    .orElse(0L);
            if (lots >= minLots) {
                admitted.add(index);
            } else {
                reasons.add(
                        "%s is not listed yet: its rentals support a position of %s lots, and services.index.review.min-position-lots is %s"
                                .formatted(index, lots, minLots));
            }
        }
        advice = reasons;
        return prints.stream()
                .filter(value -> !Underlying.isOfRents(value.index())
                        || admitted.contains(value.index()) && costHours(state, value) > 0);
    }

    private static long costHours(IndexState state, IndexValue value) {
        return state == null ? 0 : state.monthCostHours(value);
    }

    /** A sentence for each index whose product waits. */
    public List<String> advice() {
        return advice;
    }
}
