package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record EntryPage(List<DealEntry> entries, Long nextBeforeId) {}
