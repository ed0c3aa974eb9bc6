package org.calx.supervision.surveillance;

import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.market.internal.Stateful;

/** Finds a burst of buys that sweep the book, in a series of 15-second bars. It needs no accounts. */
public final class PumpSignal implements Stateful {
    /** The length of a bar. */
    public static final int BAR_SECONDS = 15;

    private static final int MIN_SWEEPS = 5;
    private static final double MIN_RISE = 0.05;
    private static final int MIN_SWEEPS_ALONE = 20;
    private static final int QUIET_SECONDS = 1800;
    private static final double BASELINE_SECONDS = 3600;
    private static final double BASELINE_MULTIPLE = 10;

    private long lastSeconds;
    private long firedSeconds = Long.MIN_VALUE / 2;
    private double usualSweeps;

    /**
     * Takes a finished bar; bars without trades may be left out.
     *
     * @param sweeps moments at which one buyer took two or more orders
     * @param rise the bar's high over the price before it, less 1
     * @return whether a pump starts here; true at most once in 30 minutes
     */
    public boolean onBar(long startSeconds, long sweeps, double rise) {
        usualSweeps *= Math.exp(-Math.max(0, startSeconds - lastSeconds) / BASELINE_SECONDS);
        boolean fires = isBurst(sweeps, rise) && startSeconds - firedSeconds > QUIET_SECONDS;
        usualSweeps += sweeps * BAR_SECONDS / BASELINE_SECONDS;
        lastSeconds = startSeconds;
        firedSeconds = fires ? startSeconds : firedSeconds;
        return fires;
    }

    boolean isBurst(long sweeps, double rise) {
        return (sweeps >= MIN_SWEEPS && rise >= MIN_RISE || sweeps >= MIN_SWEEPS_ALONE)
                && sweeps >= BASELINE_MULTIPLE * usualSweeps;
    }

    @Override
    public void transfer(StateTransfer state) {
        lastSeconds = state.of(lastSeconds);
        firedSeconds = state.of(firedSeconds);
        usualSweeps = state.of(usualSweeps);
    }
}
