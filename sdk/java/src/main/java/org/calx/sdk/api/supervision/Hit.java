package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Hit(String date, long groupId, String instrumentName, List<Long> orderIds) {}
