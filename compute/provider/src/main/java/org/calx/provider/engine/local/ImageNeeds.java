package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Tools;
import org.calx.provider.engine.InvalidJobException;

/**
 * Compares what an image needs with what this machine has.
 *
 * @param gpus the device files of the job's GPUs
 */
record ImageNeeds(Tools tools, Image image, List<Path> gpus) {
    private static final String PROCESSOR = System.getProperty("os.arch").replace("aarch64", "arm64");
    private static final String DISABLE = "NVIDIA_DISABLE_REQUIRE";

    /**
     * Checks the image before anything is set up for it.
     *
     * @param jobEnv the job's own variables
     * @throws InvalidJobException if it cannot run here
     */
    void require(Map<String, String> jobEnv) {
        if (!image.platform()
                .matches("(linux)?/(" + PROCESSOR + ("amd64".equals(PROCESSOR) ? "|386|x86_64" : "|arm|aarch64")
                        + ")?")) {
            throw new InvalidJobException(Syncing.HOST_FAULT + "the image is built for " + image.platform()
                    + ", and the host is linux/" + PROCESSOR + "; build it with --platform linux/" + PROCESSOR);
        }
        if (image.layers().stream()
                .map(layer -> layer.resolve("bin"))
                .noneMatch(bin ->
                        Files.isSymbolicLink(bin) || Files.exists(bin.resolve("sh"), LinkOption.NOFOLLOW_LINKS))) {
            throw new InvalidJobException("the image has no /bin/sh; add a shell and its tools, such as BusyBox");
        }
        if (jobEnv.getOrDefault(DISABLE, image.env().getOrDefault(DISABLE, "")).matches("(?i)1|t|true")) {
            return;
        }
        driver().ifPresent(driver -> {
            for (String requirement : requirements()) {
                if (!driver.meets(requirement) && !driver.withAllMinorVersions().meets(requirement)) {
                    throw new InvalidJobException(Syncing.HOST_FAULT + "the image needs "
                            + requirement.strip().split(" ")[0]
                            + ", and the host has driver " + driver.version() + " with CUDA " + driver.cuda()
                            + "; choose an older image or a newer driver, or set " + DISABLE + "=1 to try anyway");
                }
            }
        });
    }

    /** The image's folder of CUDA's forward-compatibility libraries, if the driver is too old without them. */
    Optional<String> compatibilityLibraries() {
        return driver().filter(driver ->
                        requirements().stream().anyMatch(each -> driver.meets(each) && driver.needsCompatibility(each)))
                .map(_ -> "/usr/local/cuda/compat");
    }

    private List<String> requirements() {
        return image.env().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("NVIDIA_REQUIRE_"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Optional<CudaDriver> driver() {
        return gpus.isEmpty()
                        || requirements().isEmpty()
                        || tools.find("nvidia-smi").isEmpty()
                ? Optional.empty()
                : CudaDriver.parse(
                        tools.attempt(List.of("nvidia-smi", "-q", "-x"), "").text());
    }
}
