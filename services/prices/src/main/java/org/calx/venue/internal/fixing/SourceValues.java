package org.calx.venue.internal.fixing;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.venue.DueFixings;
import org.calx.model.ProductClass;
import org.calx.view.ProductView;

/**
 * The sources as of one reading.
 *
 * @param evidence by the name of a power benchmark; absent while its zone has a file that cannot be read
 * @param readAt venue time of the reading
 * @param computedAt venue time at which the GPU prices could last be read
 */
public record SourceValues(
        DueFixings fixings,
        DueFixings.Terms terms,
        Map<String, DayEvidence> evidence,
        Instant readAt,
        Instant computedAt) {
    String benchmark(ProductView product) {
        return terms.underlyings().apply(product.spec).benchmark();
    }

    Optional<DayEvidence> evidence(ProductView product) {
        return Optional.ofNullable(evidence.get(benchmark(product)));
    }

    /** Whether a zone's files have prices of a day on which a product has hours, and any exchange rate that it needs is known. */
    boolean expectsValue(ProductView product, LocalDate date) {
        return maxMicros(product, date).isPresent()
                && terms.zones().stream()
                        .noneMatch(zone -> zone.peakIndex().equals(benchmark(product))
                                && zone.peak().minutesOn(date, zone.time()) == 0);
    }

    /** A power day's largest absolute price, in micros of the product's currency per MWh. */
    Optional<Long> maxMicros(ProductView product, LocalDate date) {
        return evidence(product)
                .flatMap(days -> days.maxMicros(date))
                .flatMap(micros -> fixings.inProductCurrency(product, date, micros));
    }

    /** The time up to which every corrected file of a product has been read. */
    Instant completeAt(ProductView product) {
        if (product.spec.productClass() != ProductClass.POWER) {
            return computedAt;
        }
        boolean hasZone = terms.zones().stream().anyMatch(zone -> zone.hasIndex(benchmark(product)));
        return hasZone && evidence(product).isEmpty() ? Instant.EPOCH : readAt;
    }
}
