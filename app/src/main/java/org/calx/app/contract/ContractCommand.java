package org.calx.app.contract;

import org.calx.app.operate.ListPayoffCommand;
import picocli.CommandLine.Command;

/** {@code calx contract}. */
@Command(
        name = "contract",
        description = "Write, check, run, price, prove and list a programmable payoff.",
        subcommands = {
            NewCommand.class,
            CheckCommand.class,
            RunCommand.class,
            PriceCommand.class,
            ProveCommand.class,
            ListPayoffCommand.class
        })
public final class ContractCommand {}
