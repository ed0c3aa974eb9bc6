package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record MaintenanceView(long maintenanceId, String node, long startS, long endS) {}
