package org.calx.index.venue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.calx.index.print.PrintState;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.ProductClass;
import org.calx.model.ProductSpec;
import org.calx.view.Listings;
import org.calx.view.ProductView;

/**
 * The fixings that a venue lacks. They follow from the index and the venue's state alone, so the publisher keeps no state and may be killed at any
 * point.
 */
public final class DueFixings {
    /** The venue accepts fixings up to this many days before its business date. */
    private static final int MAX_DAYS_BEHIND = 100;

    private record Key(String index, long day) {}

    private final Map<Key, IndexValue> values = new HashMap<>();
    private final Instant computedAt;
    private final BiPredicate<String, LocalDate> isBusinessDate;

    /**
     * Takes the index as of one run.
     *
     * @param computedAt venue time of the run, which decides what is final
     * @param isBusinessDate by a market's code; compute is fixed on business dates only, power on every day
     */
    public DueFixings(
            Collection<IndexValue> values, Instant computedAt, BiPredicate<String, LocalDate> isBusinessDate) {
        values.forEach(
                value -> this.values.put(new Key(value.index(), value.date().toEpochDay()), value));
        this.computedAt = computedAt;
        this.isBusinessDate = isBusinessDate;
    }

    /** What to publish, each product's newest first: a product is listed at the first fixing that the day runner sees. */
    public List<Fixing> of(Listings listings) {
        List<Fixing> due = new ArrayList<>();
        for (ProductView product : listings.products()) {
            int businessDay = product.market.businessDay();
            for (int day = businessDay; day >= businessDay - MAX_DAYS_BEHIND; day--) {
                Optional<Fixing> known = product.fixings.on(day).map(published -> published.fixing());
                if (known.filter(fixing -> fixing.status() == FixingStatus.FINAL)
                        .isEmpty()) {
                    computed(product, day)
                            .or(() -> known.map(this::confirmed))
                            .filter(fixing -> !known.equals(Optional.of(fixing)))
                            .ifPresent(due::add);
                }
            }
        }
        return due;
    }

    private Optional<Fixing> computed(ProductView product, int day) {
        ProductSpec spec = product.spec;
        IndexValue value = values.get(new Key(spec.commodity(), day));
        boolean isPower = spec.productClass() == ProductClass.POWER;
        if (value == null
                || spec.currency() != currency(value.index(), isPower)
                || !isPower && !isBusinessDate.test(product.market.spec.code(), value.date())) {
            return Optional.empty();
        }
        // Day-ahead power is auctioned the day before and has no correction window.
        FixingStatus status = isPower ? FixingStatus.FINAL : status(day);
        return Optional.of(new Fixing(spec.productId(), day, value.priceMicros(), value.contributors(), status));
    }

    private static Currency currency(String index, boolean isPower) {
        if (isPower) {
            return Currency.EUR;
        }
        return index.endsWith(".CNY") ? Currency.CNY : Currency.USD;
    }

    /** An operator's preliminary fixing of a day that the index lacks becomes final like a print; otherwise its month could never expire. */
    private Fixing confirmed(Fixing manual) {
        return new Fixing(
                manual.productId(), manual.day(), manual.priceMicros(), manual.contributors(), status(manual.day()));
    }

    private FixingStatus status(int day) {
        return PrintState.at(LocalDate.ofEpochDay(day), computedAt)
                        .filter(PrintState.FINAL::equals)
                        .isPresent()
                ? FixingStatus.FINAL
                : FixingStatus.PRELIMINARY;
    }
}
