package org.calx.app.provider;

import java.util.concurrent.Callable;
import org.calx.app.Ending;
import org.calx.app.ExitCode;
import org.calx.provider.agent.RunningAgent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider run}. */
@Command(name = "run", description = "Run the agent: report health, run leases and jobs, and sign their usage.")
public final class RunAgentCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Option(
            names = "--vacate",
            description = "When stopped, end all jobs and leases. Otherwise they run on for the next agent.")
    private boolean vacate;

    @Override
    public Integer call() {
        RunningAgent agent = options.with(provider -> provider.start(vacate));
        Ending ending = Ending.on(agent::stop);
        System.out.println("the agent is running");
        try {
            agent.await();
        } finally {
            ending.close();
        }
        return ExitCode.OK;
    }
}
