package org.calx.app.provider;

import java.util.List;
import org.calx.provider.agent.Provider;
import picocli.CommandLine.Option;

/** Chooses the cards that are rented out. */
final class GpuOption {
    @Option(
            names = "--cards",
            paramLabel = "GPU",
            split = ",",
            description =
                    "local: only these NVIDIA GPUs, by index or UUID as in nvidia-smi -L, or all. join and run keep the choice.")
    private List<String> names;

    Provider applyTo(Provider provider) {
        return names == null ? provider : provider.withGpus(names);
    }
}
