package org.calx.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of the benchmarks: {@code bench matching ...}, {@code bench core ...}. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Benchmark Calx and compare it with its peers.",
        subcommands = {
            AllBench.class,
            VenueBench.class,
            MatchingBench.class,
            CoreBench.class,
            InstructionsBench.class,
            BuildsBench.class,
            RoundtripBench.class,
            FailoverBench.class,
            SnapshotBench.class,
            AccountsBench.class,
            FootprintBench.class,
            LoadBench.class,
            ConnectionsBench.class,
            RelaysBench.class,
            FloodBench.class,
            RecoveryBench.class,
            MarginBench.class,
            SettlementBench.class,
            ContractsBench.class,
            PricingBench.class,
            BrokerBench.class,
            MakerBench.class,
            MakerWeekBench.class,
            MakerReplayBench.class,
            MakerFlowBench.class,
            ForecastBench.class,
            FederationBench.class,
            DeadlineBench.class,
            ConsortiumBench.class,
            RiskArraysBench.class,
            IndexBench.class,
            RecordsBench.class,
            SupervisionBench.class,
            GatewayBench.class,
            FixBench.class,
            BinaryBench.class,
            GridStartBench.class,
            GridBench.class,
            FinanceBench.class,
            UiBench.class
        })
public final class Bench {

    private Bench() {}

    /** Runs the subcommand named by the arguments and exits with its code. */
    public static void main(String[] args) {
        CommandLine commandLine = new CommandLine(new Bench());
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setExecutionExceptionHandler((exception, command, parsed) -> {
            System.err.println("bench: " + exception.getMessage());
            return command.getCommandSpec().exitCodeOnExecutionException();
        });
        System.exit(commandLine.execute(args));
    }
}
