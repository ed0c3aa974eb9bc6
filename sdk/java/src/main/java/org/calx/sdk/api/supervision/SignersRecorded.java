package org.calx.sdk.api.supervision;

/** Generated; the API reference describes its fields. */
public record SignersRecorded(long entry) {}
