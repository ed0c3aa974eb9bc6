package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Raised(String rule, long timeMs, String instrumentName, String summary, List<Long> orderIds) {}
