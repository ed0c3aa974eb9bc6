package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record JobUsage(
        JobView job,
        boolean simulated,
        boolean isOfNodes,
        JobLoad latest,
        JobLoad mean,
        JobLoad peak,
        List<JobLoadPoint> points) {}
