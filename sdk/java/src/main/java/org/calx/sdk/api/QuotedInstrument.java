package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record QuotedInstrument(String instrumentName, boolean quoted, BigDecimal timeShare) {}
