package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CovenantView(Covenant covenant, String state, BigDecimal value, Long cureByS) {}
