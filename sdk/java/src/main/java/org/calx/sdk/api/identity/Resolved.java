package org.calx.sdk.api.identity;

import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Resolved(Map<String, String> values) {}
