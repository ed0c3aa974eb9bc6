package org.calx.bench.maker;

/** Arithmetic that touches no memory and is the same each time: what its times have beyond their median is the machine's doing, such as interrupts. */
public final class FixedWork {
    private static final int TRIAL_STEPS = 10_000;
    private static final int TRIALS = 20_000;

    private int steps = TRIAL_STEPS;
    private long state = 1;

    /** So much of it that it takes about some microseconds when nothing disturbs it. */
    public FixedWork(double micros) {
        double leastMicros = Double.MAX_VALUE;
        for (int i = 0; i < TRIALS; i++) {
            leastMicros = Math.min(leastMicros, micros());
        }
        steps = (int) (TRIAL_STEPS * micros / leastMicros);
    }

    /** Does it once. @return how long that took */
    public double micros() {
        long startNs = System.nanoTime();
        long value = state;
        for (int i = 0; i < steps; i++) {
            value = value * value + i;
        }
        state = value;
        return (System.nanoTime() - startNs) / 1e3;
    }
}
