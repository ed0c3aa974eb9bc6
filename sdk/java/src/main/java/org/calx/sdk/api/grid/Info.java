package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Info(long agentId, String currency, long releaseFeePercent, long disputeWindowS, long nowS) {}
