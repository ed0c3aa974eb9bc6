package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record ChallengeResult(long provedUnits, long failedUnits, long timeS) {}
