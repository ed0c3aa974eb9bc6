package org.calx.app.provider;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider serve}. */
@Command(name = "serve", description = "Run this machine as one server of a cluster, which joins with --servers.")
final class ServeNodeCommand implements Runnable {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GradeImageOption gradeImage;

    @Option(
            names = "--listen",
            required = true,
            paramLabel = "ADDRESS:PORT",
            description = "This server's place in the private network of the cluster.")
    private String address;

    @Option(
            names = "--key",
            required = true,
            paramLabel = "FILE",
            description = "The key that all servers share. It is created if it is missing.")
    private Path key;

    @Option(names = "--cores", paramLabel = "N", description = "Sell this many cores instead of the GPUs.")
    private int cores;

    @Option(names = "--roce", description = "Give jobs on whole servers the RoCE adapters too.")
    private boolean hasRoce;

    @Option(
            names = "--rdma",
            split = ",",
            paramLabel = "ADAPTER",
            description = "The only RDMA adapters that jobs get, such as mlx5_0,mlx5_1. Default: all for InfiniBand.")
    private List<String> adapters = new ArrayList<>();

    @Mixin
    private VmOption vm;

    @Override
    public void run() {
        if (cores < 0) {
            throw new UserError(ExitCode.USAGE, "--cores must be positive");
        }
        if (hasRoce && !adapters.isEmpty()) {
            throw new UserError(ExitCode.USAGE, "--rdma names RoCE adapters too; leave out --roce");
        }
        if (!adapters.isEmpty() && !VerbsLibraries.areIn(Path.of("/"))) {
            throw new UserError(
                    ExitCode.UNAVAILABLE, "--rdma needs the libraries for verbs; install ibverbs-providers");
        }
        options.with(provider -> {
            new RdmaAdapters(provider.tools(), provider.folder()).name(adapters);
            gradeImage
                    .applyTo(provider)
                    .serve(
                            cores,
                            address,
                            key.toAbsolutePath(),
                            vm.mode().orElse(null),
                            hasRoce,
                            () -> System.out.println("serving at " + address));
            return null;
        });
    }
}
