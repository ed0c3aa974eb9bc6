package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record BillExport(
        String source,
        String firstDay,
        String lastDay,
        List<String> months,
        boolean currencyAssumed,
        List<ExportedUse> uses) {}
