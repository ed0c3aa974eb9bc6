package org.calx.sdk.api.records;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ActivityPage(List<ActivityItem> items, String continuation) {}
