package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Bank(String name, String currency, boolean up, BigDecimal available) {}
