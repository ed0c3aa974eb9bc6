package org.calx.bench.pricing;

import java.util.function.DoubleSupplier;
import org.calx.pricing.OptionType;
import org.calx.pricing.tick.TickColumns;
import org.calx.pricing.tick.TickKernel;

/** The options of a sample on one future, each as far from the money as it was, which are valued in single precision after each of its moves. */
public final class MovingChain implements DoubleSupplier {
    private static final double FORWARD = 100;

    private final TickKernel kernel = TickKernel.fastest();
    private final TickColumns options;
    private final int size;
    private int turn;

    /** Before the first move. */
    public MovingChain(OptionSample sample) {
        size = sample.size();
        options = new TickColumns(size);
        for (int i = 0; i < size; i++) {
            OptionType type = sample.call()[i] ? OptionType.CALL : OptionType.PUT;
            options.set(i, type, FORWARD, FORWARD * sample.strike()[i] / sample.forward()[i], sample.expiryYears()[i]);
            options.setSmile(i, sample.volatility()[i], -0.1);
        }
    }

    /** Moves the future and values all. @return the last price */
    @Override
    public double getAsDouble() {
        kernel.value(options, 0, size, FORWARD, FORWARD * (1 + 1e-4 * (turn++ & 7)));
        return options.get(size - 1, TickColumns.PRICE);
    }
}
