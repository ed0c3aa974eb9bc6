package org.calx.supervision.surveillance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Ranks the days of control groups by an isolation forest (Liu, Ting and Zhou, 2008) over their {@link Measure}s. */
public final class Anomalies {
    private static final int TREES = 100;
    private static final int SAMPLE = 256;
    private static final int MAX_DEPTH = 8;
    private static final double EULER = 0.5772156649;

    /** @param score from 0 to 1; ordinary days lie below 0.5 @param reason the measure that is furthest from the usual */
    public record Ranked(int groupId, double score, String reason) {}

    private record Node(int feature, double split, Node low, Node high, int size) {}

    private Anomalies() {}

    /** The groups of one day, most unusual first, against each other and the profiles of earlier days. Deterministic. */
    public static List<Ranked> rank(Map<Integer, long[]> day, List<long[]> earlier) {
        List<double[]> all = new ArrayList<>(Stream.concat(day.values().stream(), earlier.stream())
                .map(Anomalies::features)
                .toList());
        if (all.size() < 2) {
            return List.of();
        }
        Random random = new Random(1);
        int size = Math.min(SAMPLE, all.size());
        List<Node> forest = new ArrayList<>();
        for (int tree = 0; tree < TREES; tree++) {
            for (int i = 0; i < size; i++) {
                Collections.swap(all, i, random.nextInt(i, all.size()));
            }
            forest.add(grow(all.subList(0, size), 0, random));
        }
        double[] medians = IntStream.range(0, Measure.values().length)
                .mapToDouble(
                        f -> all.stream().mapToDouble(row -> row[f]).sorted().toArray()[all.size() / 2])
                .toArray();
        return day.entrySet().stream()
                .map(group -> {
                    double[] row = features(group.getValue());
                    double depth = forest.stream()
                            .mapToDouble(tree -> depth(tree, row))
                            .average()
                            .orElseThrow();
                    int odd = IntStream.range(0, medians.length)
                            .boxed()
                            .max(Comparator.comparingDouble(f -> Math.abs(row[f] - medians[f])))
                            .orElseThrow();
                    return new Ranked(
                            group.getKey(),
                            Math.round(1e4 * Math.pow(2, -depth / usualDepth(size))) / 1e4,
                            Measure.values()[odd].key() + " is " + group.getValue()[odd] + "; the median is "
                                    + Math.round(Math.expm1(medians[odd])));
                })
                .sorted(Comparator.comparingDouble(ranked -> -ranked.score()))
                .toList();
    }

    /** Logarithms of the counts, then of ratios, which single cuts across the counts would miss. */
    private static double[] features(long[] counts) {
        double[] row =
                Arrays.copyOf(LongStream.of(counts).mapToDouble(Math::log1p).toArray(), counts.length + 3);
        row[counts.length] = row[Measure.CANCELS.ordinal()] - row[Measure.FILLS.ordinal()];
        row[counts.length + 1] = row[Measure.ORDERED_LOTS.ordinal()] - row[Measure.ORDERS.ordinal()];
        row[counts.length + 2] = row[Measure.BOUGHT_LOTS.ordinal()] - row[Measure.SOLD_LOTS.ordinal()];
        return row;
    }

    private static Node grow(List<double[]> rows, int depth, Random random) {
        int width = rows.isEmpty() || depth == MAX_DEPTH ? 0 : rows.getFirst().length;
        int[] varying = IntStream.range(0, width)
                .filter(f -> rows.stream().anyMatch(row -> row[f] != rows.getFirst()[f]))
                .toArray();
        if (varying.length == 0) {
            return new Node(0, 0, null, null, rows.size());
        }
        int feature = varying[random.nextInt(varying.length)];
        var range = rows.stream().mapToDouble(row -> row[feature]).summaryStatistics();
        double split = random.nextDouble(range.getMin(), range.getMax());
        Map<Boolean, List<double[]>> parts =
                rows.stream().collect(Collectors.partitioningBy(row -> row[feature] <= split));
        return new Node(
                feature,
                split,
                grow(parts.get(true), depth + 1, random),
                grow(parts.get(false), depth + 1, random),
                rows.size());
    }

    private static double depth(Node node, double[] row) {
        return node.low == null
                ? usualDepth(node.size)
                : 1 + depth(row[node.feature] <= node.split ? node.low : node.high, row);
    }

    private static double usualDepth(int size) {
        return size <= 2 ? Math.max(0, size - 1) : 2 * (Math.log(size - 1) + EULER) - 2.0 * (size - 1) / size;
    }
}
