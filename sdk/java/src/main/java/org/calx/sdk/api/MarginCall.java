package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MarginCall(BigDecimal amount, long issuedTimestamp, long dueTimestamp, boolean missed) {}
