package org.calx.sdk.api.home;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record TargetView(
        long targetId,
        String channel,
        String address,
        String state,
        List<String> kinds,
        String language,
        boolean isUser,
        String secret) {}
