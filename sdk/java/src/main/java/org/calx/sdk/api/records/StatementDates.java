package org.calx.sdk.api.records;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record StatementDates(List<String> dates, String continuation) {}
