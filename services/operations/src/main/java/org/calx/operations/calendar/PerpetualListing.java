package org.calx.operations.calendar;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.calx.model.InstrumentSpec;
import org.calx.model.PerpetualTerms;

/**
 * The terms of a perpetual, which is a product of its own without months.
 *
 * @param unitsPerLot units of a lot
 * @param terms its funding
 * @param referenceMicros first price per unit where its index has had no fixing, 0 if that cannot be
 */
public record PerpetualListing(int unitsPerLot, PerpetualTerms terms, long referenceMicros) implements ProductMonths {

    @Override
    public List<YearMonth> on(LocalDate date) {
        return List.of();
    }

    @Override
    public boolean hasReferencePrice() {
        return referenceMicros != 0;
    }

    @Override
    public InstrumentSpec contract(NewMonth month) {
        throw new IllegalArgumentException(month.product().code() + " has no months");
    }

    @Override
    public Optional<PerpetualListing> perpetual() {
        return Optional.of(this);
    }
}
