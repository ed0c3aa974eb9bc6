package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record DiskView(
        String name,
        long diskGb,
        boolean isAtProvider,
        boolean isBusy,
        String problem,
        SavedCopy copy,
        boolean isCopyCurrent,
        List<String> volumes) {}
