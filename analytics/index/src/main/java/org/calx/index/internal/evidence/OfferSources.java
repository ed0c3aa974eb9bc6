package org.calx.index.internal.evidence;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.calx.index.input.Observation;
import org.calx.index.input.Regions;

/** Names the sources of offers, and finds those that contradict each other. */
public final class OfferSources {
    /** Separates a source from where it got a price. Another origin makes another series, but not another source. */
    public static final String VIA = " via:";

    private static final int MAX_GAP_PERCENT = 10;
    private static final int MICRO_DIGITS = 6;

    /**
     * Two sources with different prices for one provider's model.
     *
     * @param row the first row of that provider and model
     */
    public record Disagreement(Observation row, String text) {}

    private record Supply(int epochDay, String provider, String model, String currency, String region) {}

    private record Prices(Observation first, Map<String, LongSummaryStatistics> bySource) {}

    private OfferSources() {}

    /** A row's source without its origin. */
    public static String of(Observation row) {
        int end = row.source().indexOf(VIA);
        return end < 0 ? row.source() : row.source().substring(0, end);
    }

    private static String label(String source) {
        return source.isEmpty() ? "a file without a source" : source;
    }

    /** Compares on-demand list prices. Sources cover different sites and sizes, so only a gap between their ranges counts, in one region or over all. */
    public static List<Disagreement> disagreements(List<Observation> rows) {
        Map<Supply, Prices> supplies = new LinkedHashMap<>();
        for (Observation row : rows) {
            if (row.kind() == Observation.Kind.LIST && row.term() == Observation.Term.ON_DEMAND) {
                // As in the methodology, an offer without a region is one in the United States.
                String region = Regions.of(row.region()).replace(Regions.ANY, "US");
                for (String scope : List.of(region, Regions.ANY)) {
                    supplies.computeIfAbsent(
                                    new Supply(row.epochDay(), row.provider(), row.model(), row.currency(), scope),
                                    _ -> new Prices(row, new LinkedHashMap<>()))
                            .bySource()
                            .computeIfAbsent(of(row), _ -> new LongSummaryStatistics())
                            .accept(row.priceMicros());
                }
            }
        }
        Map<String, Disagreement> found = new LinkedHashMap<>();
        supplies.forEach((supply, prices) -> {
            var low = prices.bySource().entrySet().stream()
                    .min(Comparator.comparingLong(source -> source.getValue().getMax()))
                    .orElseThrow();
            var high = prices.bySource().entrySet().stream()
                    .max(Comparator.comparingLong(source -> source.getValue().getMin()))
                    .orElseThrow();
            long lowMicros = low.getValue().getMax();
            long highMicros = high.getValue().getMin();
            if (highMicros * 100 > lowMicros * (100 + MAX_GAP_PERCENT)) {
                found.putIfAbsent(
                        supply.provider() + " " + supply.model(),
                        new Disagreement(
                                prices.first(),
                                "sources disagree on the %s of %s: %s has at least %s, %s at most %s"
                                        .formatted(
                                                supply.model(),
                                                supply.provider(),
                                                label(high.getKey()),
                                                text(highMicros),
                                                label(low.getKey()),
                                                text(lowMicros))));
            }
        });
        return List.copyOf(found.values());
    }

    private static String text(long micros) {
        return BigDecimal.valueOf(micros, MICRO_DIGITS).stripTrailingZeros().toPlainString();
    }
}
