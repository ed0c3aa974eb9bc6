package org.calx.app.provider;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code calx provider}. */
@Command(
        name = "provider",
        description = "Check, grade and rent out your machines.",
        subcommands = {
            ScanCommand.class,
            SelfTestCommand.class,
            InspectCommand.class,
            GradeCommand.class,
            ServeNodeCommand.class,
            JoinCommand.class,
            ProviderPriceCommand.class,
            RunAgentCommand.class,
            OfferCommands.StatusCommand.class,
            OfferCommands.ListCommand.class,
            OfferCommands.UnlistCommand.class,
            OfferCommands.MaintenanceCommand.class,
            OfferCommands.AttestCommand.class,
            ResumeCommand.class,
            KeptOutputsCommand.class
        })
public final class ProviderCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
