package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record ReceivedLease(
        long leaseId,
        String model,
        long gpus,
        String region,
        long startS,
        long endS,
        long fromAccount,
        String reference) {}
