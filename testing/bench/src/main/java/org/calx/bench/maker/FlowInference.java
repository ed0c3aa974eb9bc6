package org.calx.bench.maker;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.maker.Flow;
import org.calx.maker.MakerSettings;
import org.calx.maker.Picture;
import org.calx.maker.RecordingReader;
import org.calx.maker.Rule;
import org.calx.maker.Strategy;
import org.calx.model.Side;

/** The CPU time and memory that one option trade costs an armed strategy: factors, trees and filter. */
public record FlowInference(double nanos, double bytes) {
    private static final int PICTURES = 100;
    private static final int ORDERS = 200_000;
    private static final int ROUNDS = 8;

    /** Trades at the maker's quotes in an early picture of a recording. The result is the last round's. */
    public static FlowInference measure(Path recording, MakerSettings settings) throws IOException {
        List<Picture> pictures = new ArrayList<>();
        new RecordingReader().read(recording, new RecordingReader.Listener() {
            @Override
            public void begin(MakerSettings recorded, List<Rule> rules) {
                // The settings under test replace them.
            }

            @Override
            public void change(MakerSettings recorded) {
                // Likewise.
            }

            @Override
            public void picture(Picture picture) {
                pictures.add(picture);
            }

            @Override
            public boolean goesOn() {
                return pictures.size() < PICTURES || trades(pictures.getLast()).isEmpty();
            }
        });
        Strategy strategy = new Strategy(settings);
        strategy.decide(pictures.getLast());
        Flow[] trades = trades(pictures.getLast()).toArray(Flow[]::new);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        FlowInference result = null;
        for (int round = 0; round < ROUNDS; round++) {
            long startNs = threads.getCurrentThreadCpuTime();
            long startBytes = threads.getCurrentThreadAllocatedBytes();
            for (int order = 0; order < ORDERS; order++) {
                strategy.observe(trades[order % trades.length]);
            }
            double bytes = threads.getCurrentThreadAllocatedBytes() - startBytes;
            result = new FlowInference((double) (threads.getCurrentThreadCpuTime() - startNs) / ORDERS, bytes / ORDERS);
        }
        return result;
    }

    /** Only in options that are quoted on both sides, which have enough vega to be weighed. */
    private static List<Flow> trades(Picture picture) {
        List<Flow> trades = new ArrayList<>();
        for (Picture.Option option : picture.months().getLast().options()) {
            for (Side side : Side.values()) {
                if (option.bid().lots() > 0 && option.ask().lots() > 0) {
                    long ticks = (side == Side.BUY ? option.ask() : option.bid()).priceTicks();
                    int number = trades.size();
                    trades.add(new Flow(
                            Flow.Kind.TRADED,
                            picture.timeNs(),
                            option.instrumentId(),
                            number,
                            side,
                            ticks,
                            1 + number % 9));
                }
            }
        }
        return trades;
    }
}
