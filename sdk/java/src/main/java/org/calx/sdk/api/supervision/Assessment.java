package org.calx.sdk.api.supervision;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Assessment(String rating, BigDecimal probability, List<String> reasons) {}
