package org.calx.index.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.index.input.Observation;
import org.calx.index.input.RowLog;
import org.calx.index.input.SeriesKey;

/**
 * Finds mistaken units where a day alone shows them. Prices of whole instances that stand as prices per GPU: a provider's price grows in
 * proportion to the number of GPUs, or an offer is far above all others and in line once divided. Prices of one GPU that stood as
 * prices of instances, and were divided: a provider's price falls in proportion, or an offer is far below all others and in line once
 * multiplied.
 */
final class UnitCheck {
    private static final double SAME = 0.02;
    private static final int LARGE_OFFER = 4;
    /** How far a corrected price may lie outside what the others ask. */
    private static final double IN_LINE = 1.25;

    private record Offer(String provider, String region, String model, Observation.Term term, String source) {}

    private final RowLog log;

    UnitCheck(RowLog log) {
        this.log = log;
    }

    /** The rows of a day with each price for one GPU. */
    List<Observation> correct(List<Observation> rows) {
        List<Observation> proportional = correctProportions(rows);
        Peers peers = new Peers(proportional);
        proportional.replaceAll(row -> {
            if (row.gpuCount() == 1) {
                return row;
            }
            if (isFarAbove(row, peers.medianMicros(row)) || isBeyondOthers(row, peers, true)) {
                return divided(row, "far above all peers, in line when divided");
            }
            return isBeyondOthers(row, peers, false)
                    ? multiplied(row, "far below all peers, in line when multiplied")
                    : row;
        });
        return proportional;
    }

    private List<Observation> correctProportions(List<Observation> rows) {
        Map<Offer, Proportion> proportions = new HashMap<>();
        Map<SeriesKey, Proportion> bySeries = new HashMap<>();
        for (Observation row : rows) {
            bySeries.computeIfAbsent(row.series(), _ -> proportions.computeIfAbsent(offer(row), _ -> new Proportion()))
                    .add(row);
        }
        List<Observation> corrected = new ArrayList<>(rows.size());
        for (Observation row : rows) {
            Proportion sizes = bySeries.get(row.series());
            if (row.gpuCount() > 1 && sizes.isOfInstances()) {
                corrected.add(divided(row, "the price grows with the number of GPUs"));
            } else if (row.gpuCount() > 1 && sizes.isOfOneGpu()) {
                corrected.add(multiplied(row, "the price falls with the number of GPUs"));
            } else {
                corrected.add(row);
            }
        }
        return corrected;
    }

    /**
     * Whether the price of a provider's only size is above, or below, what every other provider asks by the square root of the number of
     * GPUs or more, and among theirs once divided, or multiplied, by that number. Where theirs differ by as much among themselves, such a
     * factor shows nothing; nor does it where the provider asks the same for a GPU of another size.
     */
    private static boolean isBeyondOthers(Observation row, Peers peers, boolean above) {
        double gpus = row.gpuCount();
        double multiple = (double) row.priceMicros() / peers.medianMicros(row);
        // The first two are quick and true of almost all rows; without peers the median is 0.
        if (!Double.isFinite(multiple)
                || (above ? multiple : 1 / multiple) < Math.sqrt(gpus)
                || !peers.isOnlySize(row)) {
            return false;
        }
        long[] others = peers.othersMicros(row);
        if (others.length == 0 || others[others.length - 1] >= gpus * others[0]) {
            return false;
        }
        double least = others[0];
        double most = others[others.length - 1];
        double price = row.priceMicros();
        double corrected = above ? price / gpus : price * gpus;
        return (above ? price / most : least / price) >= Math.sqrt(gpus)
                && corrected >= least / IN_LINE
                && corrected <= most * IN_LINE;
    }

    private static Offer offer(Observation row) {
        return new Offer(row.provider(), row.region(), row.model(), row.term(), row.source());
    }

    private Observation divided(Observation row, String why) {
        log.adjust(row.file(), row.row(), "unit", why + ", divided by " + row.gpuCount());
        return row.withPrice(Math.max(1, (row.priceMicros() + row.gpuCount() / 2) / row.gpuCount()));
    }

    private Observation multiplied(Observation row, String why) {
        log.adjust(row.file(), row.row(), "unit", why + ", multiplied by " + row.gpuCount());
        return row.withPrice(Math.multiplyExact(row.priceMicros(), (long) row.gpuCount()));
    }

    private static boolean isFarAbove(Observation row, long peerMicros) {
        if (peerMicros == 0 || row.gpuCount() < LARGE_OFFER) {
            return false;
        }
        double multiple = (double) row.priceMicros() / peerMicros;
        double divided = multiple / row.gpuCount();
        // Hyperscalers ask up to six times what others ask, so that up to the band only close prices are divided.
        return multiple > PriceCheck.BAND
                ? divided > 0.5 && divided < 6
                : multiple > 6 && divided > 0.6 && divided < 1.6;
    }

    /** Whether over offers of different sizes the price per GPU grows, or falls, in proportion to the number of GPUs. */
    private static final class Proportion {
        private int firstCount;
        private boolean severalSizes;
        private double low = Double.MAX_VALUE;
        private double high;
        private double lowWhole = Double.MAX_VALUE;
        private double highWhole;

        void add(Observation row) {
            double divided = (double) row.priceMicros() / row.gpuCount();
            low = Math.min(low, divided);
            high = Math.max(high, divided);
            double whole = (double) row.priceMicros() * row.gpuCount();
            lowWhole = Math.min(lowWhole, whole);
            highWhole = Math.max(highWhole, whole);
            severalSizes |= firstCount != 0 && firstCount != row.gpuCount();
            firstCount = firstCount == 0 ? row.gpuCount() : firstCount;
        }

        boolean isOfInstances() {
            return severalSizes && high <= low * (1 + SAME);
        }

        boolean isOfOneGpu() {
            return severalSizes && highWhole <= lowWhole * (1 + SAME);
        }
    }
}
