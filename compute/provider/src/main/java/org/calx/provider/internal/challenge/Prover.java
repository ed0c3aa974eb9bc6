package org.calx.provider.internal.challenge;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.internal.challenge.Challenging;

/** A machine's part in challenges. No method waits for the work. */
public interface Prover {
    /**
     * How the work on a challenge has ended.
     *
     * @param root the hash of all rows; absent if the work is incomplete
     * @param isReported whether the venue gets this outcome; it does not if a tenant or other work has taken the devices
     */
    record Outcome(Optional<String> root, boolean isReported) {
        /** The outcome of work that gets no answer. */
        public static final Outcome DROPPED = new Outcome(Optional.empty(), false);
    }

    /** Returns the versions of the kernel and the container runtimes, by program. */
    Map<String, String> versions();

    /** Returns how fast its slowest GPU has done a challenge's work, in trillions of operations a second. */
    default Optional<Integer> measuredTops() {
        return Optional.empty();
    }

    /**
     * Starts a challenge's work, or stops it if its devices are needed. Call it until it returns an outcome.
     *
     * @param gpus the UUIDs of the machine's GPUs, by PCI address
     */
    Optional<Outcome> advance(Challenging.OpenChallenge challenge, Map<String, String> gpus, long maxWorkS);

    /** Returns rows of the finished answer. */
    List<Challenging.OpenedRow> open(List<Long> rows);

    /** Stops the work, and frees its answer. */
    void stop();
}
