package org.calx.app.finance;

import picocli.CommandLine.Command;

/** {@code calx finance}. */
@Command(
        name = "finance",
        description = "Analyse a loan against GPUs, value a fleet, or compute ACTUS schedules.",
        subcommands = {LoanCommand.class, ValueCommand.class, ActusCommand.class})
public final class FinanceCommand {}
