package org.calx.app.provider;

import java.nio.file.Path;
import org.calx.app.ExitCode;
import org.calx.app.Logging;
import org.calx.app.UserError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider serve}. */
@Command(name = "serve", description = "Run the agent of a server that join --servers invites. Prefer join --cluster.")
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

    @Mixin
    private RdmaOptions rdma;

    @Mixin
    private VmOption vm;

    @Override
    public void run() {
        Logging.asServer();
        if (cores < 0) {
            throw new UserError(ExitCode.USAGE, "--cores must be positive");
        }
        options.with(provider -> {
            rdma.save(provider);
            gradeImage
                    .applyTo(provider)
                    .serve(
                            cores,
                            address,
                            key.toAbsolutePath(),
                            vm.mode().orElse(null),
                            rdma.hasRoce(),
                            () -> System.out.println("serving at " + address));
            return null;
        });
    }
}
