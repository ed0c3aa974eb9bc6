package org.calx.bench.maker;

/** Arithmetic that touches no memory and is the same each time: what its times have beyond their median is the machine's doing, such as interrupts. */
public final class FixedWork {
    private static final int TRIAL_STEPS = 10_000;
    private static final int TRIALS = 20_000;

    private final boolean isDense;
    private int steps = TRIAL_STEPS;
    private long state = 1;

    /** So much of it that it takes about some microseconds when nothing disturbs it. */
    public FixedWork(double micros) {
        this(micros, false);
    }

    /**
     * @param isDense whether it keeps all arithmetic units busy, as a tick does. One chain of dependent steps leaves most of them idle, so
     *     it hardly slows when the core's other hardware thread works.
     */
    public FixedWork(double micros, boolean isDense) {
        this.isDense = isDense;
        double leastMicros = Double.MAX_VALUE;
        for (int i = 0; i < TRIALS; i++) {
            leastMicros = Math.min(leastMicros, micros());
        }
        steps = (int) (TRIAL_STEPS * micros / leastMicros);
    }

    /** Does it once. @return how long that took */
    public double micros() {
        long startNs = System.nanoTime();
        state = isDense ? dense() : chain();
        return (System.nanoTime() - startNs) / 1e3;
    }

    private long chain() {
        long value = state;
        for (int i = 0; i < steps; i++) {
            value = value * value + i;
        }
        return value;
    }

    private long dense() {
        long a = state;
        long b = a + 1;
        long c = a + 2;
        long d = a + 3;
        long key = 31 * a + 7;
        for (int i = 0; i < steps; i++) {
            a = (a ^ key) + key;
            b = (b ^ key) + key;
            c = (c ^ key) + key;
            d = (d ^ key) + key;
        }
        return a ^ b ^ c ^ d;
    }
}
