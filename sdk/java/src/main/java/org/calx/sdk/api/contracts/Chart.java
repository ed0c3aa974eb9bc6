package org.calx.sdk.api.contracts;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Chart(BigDecimal forward, List<Point> points) {}
