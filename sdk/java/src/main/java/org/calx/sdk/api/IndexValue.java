package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record IndexValue(String indexName, BigDecimal price, long timestamp) {}
