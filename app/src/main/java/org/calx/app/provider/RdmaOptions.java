package org.calx.app.provider;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.agent.Provider;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The adapters that a server gives to jobs on several whole servers. */
@NullMarked
final class RdmaOptions {
    @Option(names = "--roce", description = "Give jobs on whole servers the RoCE adapters too.")
    private boolean hasRoce;

    @Option(
            names = "--rdma",
            split = ",",
            paramLabel = "ADAPTER",
            description = "The only RDMA adapters that jobs get, such as mlx5_0,mlx5_1. Default: all for InfiniBand.")
    private List<String> names = new ArrayList<>();

    boolean hasRoce() {
        return hasRoce;
    }

    void save(Provider provider) {
        if (hasRoce && !names.isEmpty()) {
            throw new UserError(ExitCode.USAGE, "--rdma names RoCE adapters too; leave out --roce");
        }
        if (!names.isEmpty() && !VerbsLibraries.areIn(Path.of("/"))) {
            throw new UserError(
                    ExitCode.UNAVAILABLE, "--rdma needs the libraries for verbs; install ibverbs-providers");
        }
        RdmaAdapters adapters = new RdmaAdapters(provider.tools(), provider.folder());
        adapters.name(names);
        adapters.allowRoce(hasRoce);
    }
}
