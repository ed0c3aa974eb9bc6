package org.calx.sdk.api.finance;

/** Generated; the API reference describes its fields. */
public record LastChallenge(long provedUnits, long failedUnits, long timeS, boolean hasLostGrade, boolean isProved) {}
