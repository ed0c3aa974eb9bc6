package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OptionMark(String instrumentName, long timestamp, BigDecimal markPrice, BigDecimal iv) {}
