package org.calx.grid.api.internal;

import java.util.Optional;
import org.calx.model.RejectReason;
import org.calx.service.method.Field;

/** Why the exchange did not hold the money for a lease or its extension, or for an instance's last start. */
public record HoldRejection(
        @Field("The exchange's reject reason, such as `ALLOWANCE_EXCEEDED`; absent if it rejected nothing.")
        Optional<String> reason) {
    /** The private method that returns it. */
    public static final String METHOD = "get_hold_rejection";

    /** Names either a lease or an instance. */
    public record HoldSubject(
            @Field(value = "The lease's number.", min = 1) Optional<Long> leaseId,

            @Field(value = "The instance's name, in place of a lease.", max = 64)
            Optional<String> instance) {}

    /** Classifies the message of a venue whose release lacks the method. */
    public static HoldRejection ofOlderVenue(String message) {
        return new HoldRejection(Optional.of(RejectReason.ALLOWANCE_EXCEEDED.name())
                .filter(_ -> message.endsWith("has not allowed this service to hold that much.")));
    }

    /** Returns whether the request is worth repeating with a higher allowance. */
    public boolean lacksAllowance() {
        return reason.filter(RejectReason.ALLOWANCE_EXCEEDED.name()::equals).isPresent();
    }
}
