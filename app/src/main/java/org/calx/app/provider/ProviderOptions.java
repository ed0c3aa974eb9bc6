package org.calx.app.provider;

import java.nio.file.Path;
import java.util.function.Function;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.client.RpcException;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.agent.Provider;
import picocli.CommandLine.Option;

/** The agent's folder. */
final class ProviderOptions {
    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            defaultValue = "calx-provider",
            description = "The cluster's keys and state. Default: ${DEFAULT-VALUE}.")
    private Path folder;

    /** Turns a failure of a tool or of the venue into one line. */
    <T> T with(Function<Provider, T> action) {
        try {
            return action.apply(
                    new Provider(Tools.system(), folder.toAbsolutePath().normalize()));
        } catch (ToolException e) {
            throw new UserError(ExitCode.UNAVAILABLE, e.getMessage(), e);
        } catch (RpcException e) {
            throw new UserError(e.isTransient() ? ExitCode.UNAVAILABLE : ExitCode.FAILED, e.getMessage(), e);
        }
    }
}
