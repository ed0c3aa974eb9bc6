package org.calx.app.broker;

import picocli.CommandLine.Command;

/** {@code calx broker}. */
@Command(
        name = "broker",
        description = "Run a broker that routes clients' orders over several venues.",
        subcommands = {
            InitBrokerCommand.class,
            BrokerCommands.Run.class,
            OfficeCommands.Client.class,
            OfficeCommands.Staff.class,
            OfficeCommands.Statement.class,
            OfficeCommands.Status.class,
            ControlCommands.Approve.class,
            ControlCommands.Reject.class,
            ControlCommands.Reconcile.class,
            ControlCommands.PrintAudit.class,
            BrokerCommands.Strategies.class,
            BrokerCommands.ReplayJournal.class,
            ConvertCommand.class
        })
public final class BrokerCommand {}
