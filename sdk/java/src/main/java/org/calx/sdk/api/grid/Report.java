package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Report(long sequence, List<Interval> intervals, List<Complete> complete) {}
