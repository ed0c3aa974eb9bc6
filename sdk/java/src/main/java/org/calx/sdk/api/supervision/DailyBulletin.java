package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record DailyBulletin(String date, List<Line> instruments) {}
