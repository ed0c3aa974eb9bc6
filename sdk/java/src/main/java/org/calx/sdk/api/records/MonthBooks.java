package org.calx.sdk.api.records;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record MonthBooks(
        String month, boolean closed, List<BookBalance> balances, List<NamedAmount> income, List<BookLine> journal) {}
