package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record ReplicaView(long jobId, long version, String state, String message) {}
