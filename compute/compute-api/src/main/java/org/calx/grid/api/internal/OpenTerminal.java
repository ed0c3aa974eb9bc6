package org.calx.grid.api.internal;

import org.calx.service.method.Field;

/** Asks for a shell in a running lease. */
public record OpenTerminal(
        @Field("The lease's number.") long leaseId,

        @Field(value = "The terminal's width, in characters.", min = 1, max = 65_535)
        int columns,

        @Field(value = "Its height, in lines.", min = 1, max = 65_535)
        int rows) {}
