package org.calx.service.account;

import org.calx.service.method.Field;

/** One movement of held cash as the log has it, for the service that ordered it to explain. */
public record HeldCashMove(
        @Field("What happened to the account.") Kind kind,
        @Field("The service's reference.") long reference,
        @Field("What moved.") long micros,
        @Field(value = "The log time.", unit = "ms") long timeMs) {
    /** The account's part in it. */
    public enum Kind {
        HOLD,
        RELEASE,
        PAID,
        RECEIVED
    }
}
