package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Transfer(String instructionId, String kind, String route, BigDecimal amount, String state, long timeMs) {}
