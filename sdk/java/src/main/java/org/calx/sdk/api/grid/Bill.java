package org.calx.sdk.api.grid;

import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Bill(List<Map<String, String>> rows, String continuation) {}
