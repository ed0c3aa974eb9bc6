package org.calx.index.internal.evidence;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Where a running index gets its venue's rentals. */
@FunctionalInterface
public interface RentalSource {
    /** A venue whose rentals do not feed the index. */
    RentalSource NONE = (_, _, _) -> List.of();

    /** The rentals between unrelated parties from the first date to the last; none if they cannot be confirmed now. It may block. */
    List<RentalRow> read(LocalDate first, LocalDate last, ZoneId zone);

    /**
     * The rentals between unrelated parties that were metered in the 24 hours before each date's print. It may block.
     *
     * @param withPeaks whether to add what each rental metered in the peak hours, as a row of a model such as {@code H100PEAK}
     * @return rows whose parties have lasting names, which must not be published; empty if they cannot be confirmed now
     */
    default Optional<List<RentalRow>> readMetered(LocalDate first, LocalDate last, ZoneId zone, boolean withPeaks) {
        return Optional.of(List.of());
    }

    /** Why rentals cannot be read, a sentence each. Any thread may ask. */
    default List<String> problems() {
        return List.of();
    }

    /** Whether to read again before the next print is due, as after a change of relations. */
    default boolean hasChanged() {
        return false;
    }
}
