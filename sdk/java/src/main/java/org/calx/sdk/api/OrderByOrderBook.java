package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record OrderByOrderBook(
        String type,
        long timestamp,
        String instrumentName,
        long changeId,
        Long prevChangeId,
        List<VisibleOrder> bids,
        List<VisibleOrder> asks,
        List<VisibleOrderChange> changes,
        Long digest) {}
