package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record OpenItemView(
        long itemId,
        String kind,
        String deal,
        List<Long> accounts,
        String description,
        String book,
        String reverse,
        boolean needsAccount,
        String state,
        String note,
        String decidedBy,
        OperatorStep step) {}
