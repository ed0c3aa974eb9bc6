package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MarginGuarantee(String kind, long guarantor, long beneficiary, String currency, BigDecimal amount) {}
