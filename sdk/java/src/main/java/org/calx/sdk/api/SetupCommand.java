package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record SetupCommand(String command, long accountId, String name, String currency, Long senderId) {}
