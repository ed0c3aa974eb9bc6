package org.calx.finance.api;

import java.util.Optional;
import org.calx.service.method.Field;

/** The machines behind titles. */
public interface Collateral {
    /** What the compute market says of a title's GPUs, from best to worst. */
    enum MachineState {
        WORKING,
        /** Its grade has expired, or a GPU that once attested no longer does. */
        UNGRADED,
        /** It has failed or fallen silent. */
        DOWN,
        /** Neither its owner nor an earlier one runs it on the venue. */
        MISSING
    }

    /** Chooses titles. */
    record MachinesOf(
            @Field(value = "A loan that the caller can see; without it, the caller's own titles.", min = 1)
            Optional<Long> loanId) {}

    /** A title's machines. */
    record MachineView(
            @Field("The title.") long titleId,
            @Field("Its GPUs.") int gpus,

            @Field("Those that work and have a valid grade; only they have a value.")
            int workingGpus,

            @Field("The state of the worst of them.") MachineState state,
            @Field("Their last quality class.") String grade,

            @Field(value = "When it was measured, in real time.", unit = "s")
            Optional<Long> gradeMeasuredS,

            @Field(value = "When it expires, in real time.", unit = "s")
            long gradeExpiresS) {}
}
