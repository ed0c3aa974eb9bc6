package org.calx.sdk.api.risk;

/** Generated; the API reference describes its fields. */
public record WaitingHedge(String signature, String instrumentName, long amount, long months) {}
