package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record JobRun(
        long jobId,
        String name,
        long leaseId,
        String state,
        long attempt,
        Long exitCode,
        String message,
        Long arrayId,
        Map<String, String> variables,
        Long startedS,
        long runS,
        BigDecimal cost) {}
