package org.calx.sdk.api.supervision;

import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Moment(Map<String, String> record, List<Level> bids, List<Level> asks) {}
