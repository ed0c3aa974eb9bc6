package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record EndpointView(
        String kind,
        String name,
        Long jobId,
        String portName,
        long port,
        String url,
        String apiUrl,
        String token,
        String link) {}
