package org.calx.service.account;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.service.method.Field;

/** What a {@link HeldCashMove} was for. */
public record PaymentPurpose(
        @Field("The service's word for it, such as `usage` or `interest`.")
        Optional<String> purpose,

        @Field("What it belongs to, such as `lease`, `loan` or `fund`.")
        Optional<String> subject,

        @Field("The number of that.") Optional<Long> subjectId,

        @Field(value = "The start of the metered time that it pays for.", unit = "s")
        Optional<Long> fromS,

        @Field(value = "The end of that time.", unit = "s") Optional<Long> toS,
        @Field("The GPU-hours or core-hours in it.") Optional<BigDecimal> hours) {
    public static final PaymentPurpose UNKNOWN = of(null, null, 0);

    /** Without metered time. @param purpose null if it is not known @param subject likewise */
    public static PaymentPurpose of(String purpose, String subject, long subjectId) {
        return new PaymentPurpose(
                Optional.ofNullable(purpose),
                Optional.ofNullable(subject),
                Optional.ofNullable(subject).map(_ -> subjectId),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
