package org.calx.sdk.api.grid;

import java.util.Map;

/** Generated; the API reference describes its fields. */
public record JobOrder(
        long jobId,
        long attempt,
        long leaseId,
        String name,
        String setup,
        String command,
        Map<String, String> env,
        long folderBytes,
        String folderSha256,
        long timeLimitS) {}
