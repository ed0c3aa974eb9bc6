package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Join(
        String token,
        String secret,
        String publicKey,
        String name,
        String region,
        String engine,
        String interconnect,
        boolean simulated) {}
