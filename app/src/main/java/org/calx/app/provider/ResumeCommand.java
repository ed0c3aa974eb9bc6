package org.calx.app.provider;

import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code calx provider resume}. */
@Command(name = "resume", description = "Put a repaired node back into service.")
public final class ResumeCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Parameters(paramLabel = "NODE", description = "Its name in the engine; a single machine is called local.")
    private String node;

    @Override
    public Integer call() {
        return options.with(provider -> {
            provider.resume(node);
            System.out.println("the agent will resume " + node + ", and drain it again if a fault remains");
            return ExitCode.OK;
        });
    }
}
