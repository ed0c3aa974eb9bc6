package org.calx.bench.maker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.calx.maker.Flow;
import org.calx.maker.Flow.Kind;
import org.calx.maker.MakerSettings;
import org.calx.maker.Picture;
import org.calx.maker.Recording;
import org.calx.model.Side;

/**
 * Writes a maker's recording of a made-up market, order by order: four months of 100 options and their futures, in which a hundred million rows
 * take four hours. The maker looks twice a second and at each move of a future, marks come every five seconds, and commands take 0.2 to 2 ms.
 */
public final class MadeUpDay {
    static final String PRODUCT = "H100";

    private static final int MONTHS = 4;
    private static final int OPTIONS_OF_MONTH = 100;

    /** A future has as many rows as so many options. */
    private static final int FUTURE_WEIGHT = 4;

    private static final long START_NS = 1_785_000_000_000_000_000L;
    private static final long ROW_NS = 144_000;
    private static final long LOOK_NS = 500_000_000;
    private static final double LOOK_YEARS = LOOK_NS / 1e9 / 3_600 / 24 / 365;
    private static final int LOOKS_A_MARK = 10;
    private static final long LEAST_LATENCY_NS = 200_000;
    private static final long MOST_LATENCY_NS = 2_000_000;

    private final List<OthersMonth> months = new ArrayList<>();
    private final List<Flow> flow = new ArrayList<>();
    private final SplittableRandom random;
    private final Recording recording;
    private long rows;
    private long looks;
    private long arrivalNs = Long.MAX_VALUE;

    private MadeUpDay(long seed, Recording recording) {
        random = new SplittableRandom(seed);
        this.recording = recording;
        for (int number = 1; number <= MONTHS; number++) {
            months.add(new OthersMonth(number, OPTIONS_OF_MONTH));
        }
    }

    /** Writes a file that must not exist. @param rows orders, cancels and trades of others, at least; pictures and ticks come on top */
    public static void write(Path file, long rows, long seed) {
        try (Recording recording = Recording.create(file, MakerSettings.usual(List.of(PRODUCT)))) {
            MadeUpDay day = new MadeUpDay(seed, recording);
            while (day.rows < rows) {
                day.step();
            }
            day.writeFlow();
        }
    }

    private void step() {
        long timeNs = START_NS + rows * ROW_NS;
        if (timeNs >= arrivalNs) {
            flow.add(new Flow(Kind.ARRIVED, arrivalNs, 0, looks, Side.BUY, 0, 0));
            arrivalNs = Long.MAX_VALUE;
        }
        if (timeNs >= START_NS + looks * LOOK_NS) {
            look(timeNs);
        }
        OthersMonth month = months.get(random.nextInt(MONTHS));
        int option = random.nextInt(-FUTURE_WEIGHT, OPTIONS_OF_MONTH);
        if (option >= 0) {
            act(month.options.get(option), timeNs);
            return;
        }
        OthersBook future = month.future;
        long bidTicks = future.bestTicks(Side.BUY);
        long askTicks = future.bestTicks(Side.SELL);
        act(future, timeNs);
        if (future.bestTicks(Side.BUY) != bidTicks || future.bestTicks(Side.SELL) != askTicks) {
            writeFlow();
            recording.addTick(future.instrumentId, future.bestTicks(Side.BUY), future.bestTicks(Side.SELL), List.of());
        }
    }

    private void act(OthersBook book, long timeNs) {
        int before = flow.size();
        book.act(timeNs, rows + 1, random, flow);
        rows += flow.size() - before;
    }

    private void look(long timeNs) {
        months.forEach(month -> month.walk(LOOK_YEARS, looks % LOOKS_A_MARK == 0, random));
        writeFlow();
        recording.add(
                new Picture(
                        timeNs,
                        0,
                        0,
                        0,
                        0,
                        0,
                        months.stream().map(OthersMonth::seen).toList()),
                List.of());
        flow.add(new Flow(Kind.SENT, timeNs, 0, ++looks, Side.BUY, 0, 0));
        arrivalNs = timeNs + random.nextLong(LEAST_LATENCY_NS, MOST_LATENCY_NS);
    }

    private void writeFlow() {
        recording.addFlow(flow);
        flow.clear();
    }
}
