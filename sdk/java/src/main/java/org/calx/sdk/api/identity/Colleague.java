package org.calx.sdk.api.identity;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Colleague(Long userId, String username, List<String> roles, String method) {}
