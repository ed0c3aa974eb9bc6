package org.calx.contracts.wasm;

import org.calx.model.PayoffOutcome;
import org.calx.model.PayoffRun;

/**
 * How a run ended.
 *
 * @param trap null if the module returned a result
 */
public record Execution(Trap.Kind trap, long resultMicros, int fuelUsed) {

    /** What the exchange records of it. */
    public PayoffRun toRun() {
        PayoffOutcome failure = trap == Trap.Kind.OUT_OF_FUEL ? PayoffOutcome.OUT_OF_FUEL : PayoffOutcome.TRAPPED;
        return new PayoffRun(trap == null ? PayoffOutcome.RETURNED : failure, resultMicros, fuelUsed);
    }
}
