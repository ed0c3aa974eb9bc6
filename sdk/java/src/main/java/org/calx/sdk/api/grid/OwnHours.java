package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record OwnHours(List<Long> leaseIds, long gpus, long untilS, BigDecimal held, boolean fallsBack) {}
