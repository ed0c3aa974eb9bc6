package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Joined(long clusterId, long accountId, String currency, long heartbeatS) {}
