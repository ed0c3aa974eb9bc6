package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record SignUpOptions(boolean open, String termsUrl, String termsVersion) {}
