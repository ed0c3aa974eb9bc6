package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Sync(String secret, long revision, List<Fault> faults, List<String> features) {}
