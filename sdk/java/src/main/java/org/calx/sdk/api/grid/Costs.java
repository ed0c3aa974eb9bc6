package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Costs(BigDecimal accrued, List<LeaseCost> leases) {}
