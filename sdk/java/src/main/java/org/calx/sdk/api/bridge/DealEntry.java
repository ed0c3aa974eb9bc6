package org.calx.sdk.api.bridge;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record DealEntry(
        long entryId,
        long timeS,
        String type,
        Long fromS,
        Long toS,
        long quantity,
        String currency,
        List<EntryLeg> legs,
        String lost) {}
