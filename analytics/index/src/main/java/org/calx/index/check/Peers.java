package org.calx.index.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.index.input.Observation;
import org.calx.index.input.Providers;
import org.calx.index.input.SeriesKey;

/** What others ask for the same goods on the same day: the median over providers, each with its smallest offer. */
final class Peers {
    /** Providers that a median needs before anybody is measured against it. */
    static final int FEWEST = 5;

    private record Goods(String model, Observation.Term term, String currency) {}

    /** A provider's smallest offer of some goods, and how many GPUs its largest has. */
    private record Sizes(Observation smallest, int most) {
        Sizes with(Observation row) {
            return new Sizes(row.gpuCount() < smallest.gpuCount() ? row : smallest, Math.max(most, row.gpuCount()));
        }

        long priceMicros() {
            return smallest.priceMicros();
        }
    }

    private final Map<Goods, Map<String, Sizes>> offers = new HashMap<>();
    private final Map<Goods, Long> medians = new HashMap<>();
    private final Map<SeriesKey, Long> bySeries = new HashMap<>();

    Peers(List<Observation> rows) {
        Set<SeriesKey> seen = new HashSet<>();
        for (Observation row : rows) {
            if (!seen.add(row.series())) {
                continue;
            }
            offers.computeIfAbsent(goods(row), _ -> new HashMap<>())
                    .compute(
                            row.provider(),
                            (_, sizes) -> sizes == null ? new Sizes(row, row.gpuCount()) : sizes.with(row));
        }
        offers.forEach((goods, byProvider) -> medians.put(goods, median(byProvider)));
    }

    private static Goods goods(Observation row) {
        return new Goods(row.model(), row.term(), row.currency());
    }

    private static long median(Map<String, Sizes> byProvider) {
        if (byProvider.size() < FEWEST) {
            return 0;
        }
        long[] prices = byProvider.values().stream()
                .mapToLong(Sizes::priceMicros)
                .sorted()
                .toArray();
        return prices[prices.length / 2];
    }

    /** Median in micro-units per GPU-hour; 0 if fewer than {@link #FEWEST} providers have the goods. */
    long medianMicros(Observation row) {
        Long known = bySeries.get(row.series());
        if (known == null) {
            known = medians.getOrDefault(goods(row), 0L);
            bySeries.put(row.series(), known);
        }
        return known;
    }

    /** Whether the row's provider has the goods in one size only. */
    boolean isOnlySize(Observation row) {
        Sizes sizes = offers.get(goods(row)).get(row.provider());
        return sizes.smallest.gpuCount() == sizes.most;
    }

    /**
     * What the other providers of a row's cluster ask, or all others where its cluster has too few: micro-units per GPU-hour, the least
     * first; none if there are too few of them too.
     */
    long[] othersMicros(Observation row) {
        long[] ofCluster = othersMicros(row, Providers.clusterOf(row.provider()));
        long[] others = ofCluster.length < FEWEST - 1 ? othersMicros(row, null) : ofCluster;
        return others.length < FEWEST - 1 ? new long[0] : others;
    }

    private long[] othersMicros(Observation row, Providers.Cluster cluster) {
        return offers.get(goods(row)).entrySet().stream()
                .filter(one -> !one.getKey().equals(row.provider())
                        && (cluster == null || Providers.clusterOf(one.getKey()) == cluster))
                .mapToLong(one -> one.getValue().priceMicros())
                .sorted()
                .toArray();
    }
}
