package org.calx.sdk.api.records;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record ClientMoney(
        String date,
        String currency,
        List<NamedAmount> parts,
        BigDecimal owed,
        BigDecimal bank,
        String statementDate,
        BigDecimal suspense,
        BigDecimal excess,
        BigDecimal sweepable) {}
