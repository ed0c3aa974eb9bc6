package org.calx.sdk.api.contracts;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Rules(long quorum, long timeLockMs, BigDecimal maxStep, BigDecimal maxFee, BigDecimal maxCap) {}
