package org.calx.maker;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.calx.maker.flow.Example;
import org.calx.maker.flow.Factor;
import org.calx.maker.flow.FlowOrder;

/**
 * Labels the option orders of a recording. The factors come from the strategy itself, as they do live. The label is the move of the marks'
 * volatility at the same moneyness and tenor, which leaves the future's move out.
 */
public final class FlowExamples implements RecordingReader.Listener {
    private record Waiting(FlowOrder order, double strikeOverForward, double markPoints) {}

    private final long horizonNs;
    private final List<Example> examples = new ArrayList<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private Strategy strategy;

    private FlowExamples(long horizonNs) {
        this.horizonNs = horizonNs;
    }

    /**
     * The orders whose label is known by the end of the recording, oldest first.
     *
     * @throws IllegalArgumentException if the file is no recording
     */
    public static List<Example> read(Path recording, long horizonNs) throws IOException {
        FlowExamples listener = new FlowExamples(horizonNs);
        new RecordingReader().read(recording, listener);
        return listener.examples;
    }

    @Override
    public void begin(MakerSettings settings, List<Rule> rules) {
        strategy = new Strategy(settings);
        strategy.flow.tap(order -> {
            double deviation = order.markPoints / 100 * Math.sqrt(order.get(Factor.YEARS));
            double strike = StrictMath.exp(2 * order.moneyness * deviation);
            waiting.add(new Waiting(order.copy(), strike, markPoints(order, strike)));
        });
    }

    private double markPoints(FlowOrder order, double strikeOverForward) {
        return strategy.surfaces.markPoints(order.productId, order.get(Factor.YEARS), strikeOverForward);
    }

    @Override
    public void change(MakerSettings settings) {
        strategy.change(settings);
    }

    @Override
    public void flow(Flow flow) {
        strategy.observe(flow);
    }

    @Override
    public void picture(Picture picture) {
        strategy.value(picture);
        while (!waiting.isEmpty() && picture.timeNs() - waiting.peek().order().timeNs >= horizonNs) {
            Waiting due = waiting.remove();
            examples.add(new Example(due.order(), markPoints(due.order(), due.strikeOverForward()) - due.markPoints()));
        }
    }
}
