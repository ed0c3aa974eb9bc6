package org.calx.sdk.api.home;

/** Generated; the API reference describes its fields. */
public record DeliveryView(long targetId, String channel, String state, long attempts, String error) {}
