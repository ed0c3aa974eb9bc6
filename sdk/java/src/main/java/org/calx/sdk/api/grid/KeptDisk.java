package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record KeptDisk(
        long diskId,
        long leaseId,
        String node,
        long sizeGb,
        long endS,
        Long jobId,
        boolean mustExist,
        boolean isPaid) {}
