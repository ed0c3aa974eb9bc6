package org.calx.index.internal.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One index's trades or firm offers of the last days. Each party votes with the prices of its latest day. */
final class RecentDeals {
    /** Who votes, with the most votes that one party has and the volume that earns them. */
    enum Voter {
        BUYER(1, 24),
        /** Reports the trades of buyers that it does not name. Five of them make a full panel. */
        CONTRIBUTOR(3, 240),
        OFFERER(1.5, 120);

        private final double maxVotes;
        private final double fullGpuHours;

        Voter(double maxVotes, double fullGpuHours) {
            this.maxVotes = maxVotes;
            this.fullGpuHours = fullGpuHours;
        }
    }

    /** A price for a volume above 0. */
    record Deal(int epochDay, Voter voter, String party, String seller, long priceMicros, double gpuHours) {}

    private final int days;
    private final Map<String, List<Deal>> byParty = new TreeMap<>();

    /** @param days how long a deal counts, including its own day */
    RecentDeals(int days) {
        this.days = days;
    }

    /** Deals come in the order of their days. */
    void add(Deal deal) {
        byParty.computeIfAbsent(deal.voter + " " + deal.party, _ -> new ArrayList<>())
                .add(deal);
    }

    Votes votesOn(int epochDay) {
        byParty.values().forEach(deals -> deals.removeIf(deal -> deal.epochDay <= epochDay - days));
        byParty.values().removeIf(List::isEmpty);
        return new Votes(byParty.values().stream().flatMap(this::votesOf).toList());
    }

    private Stream<Votes.Vote> votesOf(List<Deal> deals) {
        Deal last = deals.getLast();
        List<Deal> latest =
                deals.stream().filter(deal -> deal.epochDay == last.epochDay).toList();
        double gpuHours = deals.stream().mapToDouble(Deal::gpuHours).sum();
        double latestGpuHours = latest.stream().mapToDouble(Deal::gpuHours).sum();
        double votes = last.voter.maxVotes * Math.min(1, gpuHours / last.voter.fullGpuHours);
        return latest.stream().map(deal -> {
            double share = deal.gpuHours / latestGpuHours;
            return new Votes.Vote(deal.seller, deal.priceMicros, votes * share, gpuHours * share / days);
        });
    }
}
