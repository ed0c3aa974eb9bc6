package org.calx.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.calx.bench.core.CoreMemory;
import org.calx.bench.core.LargeWork;

/** The rows of {@code bench core} on very many orders: the time of the whole, its longest command or step, and what memory they take. */
final class LargeWorkRows {
    private static final String ORDERS = "memory-of-1000000-orders";
    private static final String INSTRUMENTS = "memory-of-10000-instruments";
    private static final double NS_PER_MICROSECOND = 1e3;

    private final Predicate<String> isWanted;
    private final Supplier<JsonLine> conditions;

    /**
     * Prints rows.
     *
     * @param isWanted by the case's name
     */
    LargeWorkRows(Predicate<String> isWanted, Supplier<JsonLine> conditions) {
        this.isWanted = isWanted;
        this.conditions = conditions;
    }

    /** The cases of all rows. */
    static List<String> names() {
        List<String> names = new ArrayList<>(
                Arrays.stream(LargeWork.Job.values()).map(LargeWorkRows::name).toList());
        names.addAll(List.of(ORDERS, INSTRUMENTS));
        return names;
    }

    private static String name(LargeWork.Job job) {
        return job.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    void print(int warmups, int iterations) {
        for (LargeWork.Job job : LargeWork.Job.values()) {
            if (isWanted.test(name(job))) {
                print(job, warmups, iterations);
            }
        }
        print(ORDERS, "bytes/order", CoreMemory::ofOrder);
        print(INSTRUMENTS, "bytes/instrument", CoreMemory::ofInstrument);
    }

    private void print(LargeWork.Job job, int warmups, int iterations) {
        LargeWork work = new LargeWork();
        for (int i = 0; i < warmups; i++) {
            work.run(job);
        }
        Histogram total = new Histogram(3);
        Histogram longest = new Histogram(3);
        int steps = 0;
        for (int i = 0; i < iterations; i++) {
            LargeWork.Took took = work.run(job);
            total.recordValue(took.totalNs());
            longest.recordValue(took.longestNs());
            steps = took.steps();
        }
        work.audit();
        JsonLine ours = new JsonLine()
                .put("median", total.getValueAtPercentile(50) / NS_PER_MICROSECOND)
                .put("min", total.getMinValue() / NS_PER_MICROSECOND)
                .put("longestStep", longest.getValueAtPercentile(50) / NS_PER_MICROSECOND)
                .put("longestStepMax", longest.getMaxValue() / NS_PER_MICROSECOND)
                .put("steps", steps);
        System.out.println(line(name(job), "µs").put("ours", ours).put("conditions", conditions.get()));
    }

    private void print(String name, String unit, Supplier<Double> memory) {
        if (isWanted.test(name)) {
            System.out.println(line(name, unit)
                    .put("ours", Math.round(10 * memory.get()) / 10.0)
                    .put("conditions", conditions.get()));
        }
    }

    private static JsonLine line(String name, String unit) {
        return new JsonLine().put("bench", "core").put("case", name).put("unit", unit);
    }
}
