package org.calx.index.internal.evidence;

import java.util.List;
import java.util.Optional;
import org.calx.index.internal.evidence.InputHierarchy.Weighed;
import org.calx.index.internal.evidence.RecentDeals.Deal;
import org.calx.index.internal.evidence.RecentDeals.Voter;
import org.calx.index.methodology.Fixing;
import org.calx.table.internal.Underlying;

/**
 * One index of rents under {@code calx-5}, whose constants never change. Until it first has a quorum of approved renters, it is only
 * information and has no cost of being moved, so nothing settles on it.
 */
final class RentIndex {
    private static final int RENTAL_DAYS = 7;
    private static final double QUORUM_VOTES = 10;

    private final RecentDeals approved = new RecentDeals(RENTAL_DAYS);
    private long lastMicros;

    /** Rents over list prices on the last day with a quorum; 0 before the first. */
    private double spreadFactor;

    /**
     * The next day's value; empty if there is neither a rental nor a spread.
     *
     * @param lists the same day's index of list prices
     */
    Optional<Weighed> next(Fixing lists, List<RentalRow> rentals) {
        List<RentalRow> counted = rentals.stream()
                .filter(row -> RentalRow.ON_DEMAND.equals(row.term()) && (lists.generated() || !row.generated()))
                .toList();
        counted.stream()
                .filter(RentalRow::approved)
                .forEach(row -> approved.add(new Deal(
                        lists.epochDay(),
                        Voter.BUYER,
                        row.buyer(),
                        row.provider(),
                        row.priceMicros(),
                        row.gpuHours())));
        Votes votes = approved.votesOn(lists.epochDay());
        long costGpuHours = Math.max(1, Math.round(votes.decidingGpuHours()));

        if (votes.count() >= QUORUM_VOTES) {
            lastMicros = votes.medianMicros(spreadFactor == 0 ? lists.valueMicros() : lastMicros);
            spreadFactor = (double) lastMicros / lists.valueMicros();
            return print(
                    lists,
                    votes.sellers(),
                    Fixing.Status.TRADES,
                    new FixingEvidence.Weights(votes.count(), lastMicros, 1, 0, costGpuHours));
        }
        if (spreadFactor > 0) {
            lastMicros = Math.round(spreadFactor * lists.valueMicros());
            Fixing.Status status = lists.status().isObserved() ? Fixing.Status.MODEL : lists.status();
            return print(
                    lists,
                    lists.contributors(),
                    status,
                    new FixingEvidence.Weights(votes.count(), lastMicros, 0, 0, costGpuHours));
        }
        if (counted.isEmpty()) {
            return Optional.empty();
        }

        double gpuHours = counted.stream().mapToDouble(RentalRow::gpuHours).sum();
        long meanMicros = Math.round(counted.stream()
                        .mapToDouble(row -> row.priceMicros() * row.gpuHours())
                        .sum()
                / gpuHours);
        int sellers = (int) counted.stream().map(RentalRow::provider).distinct().count();
        return print(
                lists, sellers, Fixing.Status.PLAIN, new FixingEvidence.Weights(votes.count(), meanMicros, 0, 0, 0));
    }

    private static Optional<Weighed> print(
            Fixing lists, int contributors, Fixing.Status status, FixingEvidence.Weights weights) {
        long micros = weights.tradedMicros();
        return Optional.of(new Weighed(
                new Fixing(
                        lists.epochDay(),
                        lists.index() + Underlying.RENTS,
                        micros,
                        contributors,
                        micros,
                        micros,
                        status,
                        lists.generated()),
                weights));
    }
}
