package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record HedgeBook(
        List<BookEntry> entries,
        List<HoldingValue> values,
        List<BookPart> parts,
        List<BookStress> stress,
        List<BookMonth> months,
        List<BookDay> totals,
        List<BookDay> history,
        BookLimits limits,
        boolean pending,
        List<String> notes) {}
