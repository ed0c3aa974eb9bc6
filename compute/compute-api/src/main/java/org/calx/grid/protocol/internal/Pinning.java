package org.calx.grid.protocol.internal;

import org.calx.service.method.Field;

/** How the jobs of an array come to run one image, even if its tag moves. */
public final class Pinning {
    private Pinning() {}

    /** What an agent has resolved a job's tag to. */
    public record PinImage(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field("The job's number.") long jobId,
            @Field("The attempt, which must be the latest.") int attempt,

            @Field(value = "`sha256:` and 64 hex digits.", max = 71)
            String digest) {}

    /** The answer to {@link PinImage}. */
    public record PinnedImage(
            @Field("The image to run. In an array it has the first digest that any agent reported.")
            String image) {}
}
