package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Readiness(List<ReadinessCheck> checks, List<String> problems) {}
