package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Hold(long agentId, String currency, BigDecimal allowance, BigDecimal held) {}
