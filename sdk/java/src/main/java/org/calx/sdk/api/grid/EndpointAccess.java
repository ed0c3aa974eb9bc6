package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record EndpointAccess(List<Long> publicPorts, List<String> callers, String token) {}
