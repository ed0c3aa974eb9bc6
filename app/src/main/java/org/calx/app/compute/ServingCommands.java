package org.calx.app.compute;

import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.cli.PortCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands with which buyers reach ports by URL, and serve models. */
final class ServingCommands {
    private ServingCommands() {}

    @Command(
            name = "urls",
            description = "Print the URLs of your jobs' ports, with their tokens and links for browsers.")
    static final class UrlsCommand extends GridCall {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description = "A job's number, or the name of a job, an instance or a service.")
        private String name;

        @Option(names = "--rotate", description = "Replace its token, which also signs out browsers.")
        private boolean rotate;

        @Override
        void run() {
            if (rotate && name == null) {
                throw new UserError(ExitCode.USAGE, "--rotate needs a name");
            }
            new PortCommands(rpc(), terminal()).urls(Optional.ofNullable(name), rotate);
        }
    }
}
