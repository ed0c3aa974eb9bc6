package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ValuedInstrument(String instrumentName, long arrayVersion, BigDecimal valuationPrice) {}
