package org.calx.app.finance;

import picocli.CommandLine.Command;

/** {@code calx finance}. */
@Command(
        name = "finance",
        description = "Analyse GPU loans, fleets, pools and funds, or compute ACTUS schedules.",
        subcommands = {LoanCommand.class, ValueCommand.class, PoolCommand.class, FundCommand.class, ActusCommand.class})
public final class FinanceCommand {}
