package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ApiKeyInfo(
        String id,
        String clientId,
        String clientSecret,
        String publicKey,
        String maxScope,
        boolean enabled,
        Long expiresAt,
        String createdBy,
        List<String> ipWhitelist) {}
