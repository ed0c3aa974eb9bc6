package org.calx.sdk.api.grid;

import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Details(
        long jobId,
        String image,
        String folder,
        List<String> outputs,
        String checkpoint,
        Map<String, String> inputs,
        String outputsTo,
        List<Mount> volumes,
        long units) {}
