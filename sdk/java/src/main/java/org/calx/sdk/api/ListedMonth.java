package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ListedMonth(String month, long contractSize, BigDecimal markPrice) {}
