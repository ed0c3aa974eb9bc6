package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ReceivableTerms(long deliveryId, BigDecimal face) {}
