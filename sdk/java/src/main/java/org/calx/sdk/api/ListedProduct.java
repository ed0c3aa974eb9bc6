package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ListedProduct(
        String product, long productId, String currency, String businessDate, List<ListedMonth> months) {}
