package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Attention(String kind, Long id, String currency, BigDecimal amount, long dueS, long leftS) {}
