package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record CloudBill(
        String firstDay, String lastDay, List<GpuUsage> usage, List<String> notes, List<String> fingerprints) {}
