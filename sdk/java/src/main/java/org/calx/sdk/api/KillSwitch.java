package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record KillSwitch(boolean pulled, boolean byAccount, boolean byVenue) {}
