package org.calx.sdk.api.bridge;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record EntryPage(List<DealEntry> entries, Long nextBeforeId) {}
