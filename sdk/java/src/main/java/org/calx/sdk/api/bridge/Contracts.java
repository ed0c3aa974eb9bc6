package org.calx.sdk.api.bridge;

import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Contracts(String stablecoin, String leases, String titles, Map<String, String> feeds) {}
