package org.calx.contracts.proof;

import java.util.List;
import org.calx.contracts.wasm.Execution;

/**
 * The answer about one property.
 *
 * @param note the direction of a monotone payoff, or why the answer is unknown; else empty
 * @param cases the engine's runs that break the property: one, or for monotonicity a pair that falls and a pair that rises
 */
public record Verdict(Property property, Status status, String note, List<Case> cases) {

    /** What can be proved. */
    public enum Property {
        /** Whenever the module returns, the result is from 0 to the cap, so nothing is cut off. */
        WITHIN_CAP,
        /** It never traps or runs out of fuel, so the fallback is never paid. */
        NEVER_TRAPS,
        /** The payout never falls, or never rises, when a fixing of the first index rises. */
        MONOTONE
    }

    /** What the solver found. */
    public enum Status {
        PROVED,
        COUNTEREXAMPLE,
        UNKNOWN
    }

    /** Inputs, and what the engine did with them. */
    public record Case(long[] fixingsMicros, long[] secondFixingsMicros, Execution execution) {}
}
