package org.calx.grid.api.internal;

import java.math.BigDecimal;
import org.calx.service.method.Field;

/** Lets a renewing lease go on at a higher price once its own is no longer fixed. */
public record AcceptPrice(
        @Field("The lease's number.") long leaseId,

        @Field(value = "The highest price of a GPU-hour or core-hour; 0 accepts no rise.", min = 0, max = 1_000_000)
        BigDecimal maxPrice) {}
