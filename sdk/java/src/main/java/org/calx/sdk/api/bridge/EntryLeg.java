package org.calx.sdk.api.bridge;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record EntryLeg(String purpose, EntryPocket source, EntryPocket target, BigDecimal amount) {}
