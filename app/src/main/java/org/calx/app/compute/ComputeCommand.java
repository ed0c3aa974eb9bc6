package org.calx.app.compute;

import org.calx.app.fleet.FaultsCommand;
import org.calx.app.fleet.PoolingCommand;
import org.calx.app.fleet.ScheduleCommand;
import org.calx.app.fleet.TrainCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code calx compute}: rents machines and runs jobs on them. */
@Command(
        name = "compute",
        description = "Rent GPUs or CPU cores, run jobs on them, and read the bill.",
        subcommands = {ScheduleCommand.class, TrainCommand.class, PoolingCommand.class, FaultsCommand.class})
public final class ComputeCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
