package org.calx.app.provider;

import org.calx.provider.agent.Provider;
import picocli.CommandLine.Option;

/** Replaces the image in which GPUs are measured. */
final class GradeImageOption {
    @Option(
            names = "--grade-image",
            paramLabel = "IMAGE",
            description =
                    "Measure GPUs in this image from now on: a mirror of the pinned one, or another with PyTorch.")
    private String image;

    Provider applyTo(Provider provider) {
        if (image != null) {
            provider.setGradeImage(image);
        }
        return provider;
    }
}
