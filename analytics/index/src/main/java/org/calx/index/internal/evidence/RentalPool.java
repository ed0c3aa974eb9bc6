package org.calx.index.internal.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.index.internal.evidence.RecentDeals.Deal;
import org.calx.index.internal.evidence.RecentDeals.Voter;
import org.calx.table.internal.Underlying;

/**
 * The weights, from 0 to 1, that one day's rentals could have in a benchmark. They show the operator why it ignores a busy market.
 *
 * @param weight if all counted
 * @param approvedWeight of those between approved parties
 * @param realWeight of those among them that ran on real machines
 */
public record RentalPool(double weight, double approvedWeight, double realWeight) {
    /** Less is not worth an operator's time. */
    private static final double MIN_MISSING_WEIGHT = 0.5;

    /** The pools of one day's rentals, by index of rents. */
    static Map<String, RentalPool> of(List<RentalRow> rentals) {
        Map<String, List<RentalRow>> byIndex = new HashMap<>();
        rentals.stream().filter(row -> RentalRow.ON_DEMAND.equals(row.term())).forEach(row -> row.indices()
                .forEach(index ->
                        byIndex.computeIfAbsent(index, _ -> new ArrayList<>()).add(row)));
        Map<String, RentalPool> pools = new HashMap<>();
        byIndex.forEach((index, rows) -> pools.put(
                index + Underlying.RENTS,
                new RentalPool(
                        weightOf(rows, _ -> true),
                        weightOf(rows, RentalRow::approved),
                        weightOf(rows, row -> row.approved() && !row.generated()))));
        return pools;
    }

    private static double weightOf(List<RentalRow> rows, Predicate<RentalRow> counts) {
        RecentDeals deals = new RecentDeals(1);
        rows.stream()
                .filter(counts)
                .forEach(row -> deals.add(
                        new Deal(0, Voter.BUYER, row.buyer(), row.provider(), row.priceMicros(), row.gpuHours())));
        return Votes.weight(deals.votesOn(0).count());
    }

    /**
     * The cause and the remedy, if the benchmark gives rentals much less weight than they could have.
     *
     * @param hasQuotes whether the index computes the benchmark from price files
     * @param givenWeight that of trades and firm offers in its latest value
     */
    public Optional<String> advice(String benchmark, boolean hasQuotes, double givenWeight) {
        List<String> causes = new ArrayList<>();
        if (!hasQuotes) {
            causes.add("it has too few list prices to start from, so add a price source");
        }
        if (approvedWeight < weight) {
            causes.add("compliance has not approved all their buyers and providers, so ask them to apply");
        }
        if (realWeight < approvedWeight) {
            causes.add("simulated machines count only beside generated prices");
        }
        return causes.isEmpty() || weight - givenWeight < MIN_MISSING_WEIGHT
                ? Optional.empty()
                : Optional.of(
                        "the index of %s leaves out rentals that could carry it: %s. See docs/quant/rentals.md, or set services.index.rentals = false"
                                .formatted(benchmark, String.join("; ", causes)));
    }
}
