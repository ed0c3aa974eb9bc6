package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Gang(long jobId, List<String> servers, String key) {}
