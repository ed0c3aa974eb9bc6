package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Paper(String number, String title, String issued, BigDecimal total, String html) {}
