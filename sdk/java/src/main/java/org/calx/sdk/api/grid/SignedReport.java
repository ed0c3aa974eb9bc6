package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record SignedReport(long sequence, String text, String signature, String publicKey) {}
