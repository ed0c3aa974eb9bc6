package org.calx.fix;

import java.util.Random;

/** Random cases that can be repeated. */
public final class Seeds {
    private Seeds() {}

    public static Random random() {
        long seed = Long.parseLong(System.getenv().getOrDefault("CALX_SEED", Long.toString(System.nanoTime())));
        System.out.println("CALX_SEED=" + seed);
        return new Random(seed);
    }
}
