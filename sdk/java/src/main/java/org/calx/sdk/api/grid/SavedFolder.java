package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record SavedFolder(
        long leaseId,
        long folderId,
        long keptUntilS,
        boolean isAtProvider,
        SavedCopy copy,
        long offsetBytes,
        boolean hasMore) {}
