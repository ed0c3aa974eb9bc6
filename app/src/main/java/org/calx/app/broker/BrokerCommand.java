package org.calx.app.broker;

import picocli.CommandLine.Command;

/** {@code calx broker}. */
@Command(
        name = "broker",
        description = "Run a broker that routes clients' orders over several venues.",
        subcommands = {
            BrokerCommands.Run.class,
            BrokerCommands.Strategies.class,
            BrokerCommands.ReplayJournal.class,
            ConvertCommand.class
        })
public final class BrokerCommand {}
