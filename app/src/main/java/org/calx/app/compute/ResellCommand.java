package org.calx.app.compute;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.Resell;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute resell}. */
@Command(
        name = "resell",
        description = "Offer a lease's remaining time, a contract's unpaid months, or idle hours to other buyers.")
final class ResellCommand extends GridCall {
    @Parameters(paramLabel = "LEASE", description = "The number of the lease or the contract.")
    private long lease;

    @Option(names = "--price", paramLabel = "PRICE", description = "Asking price; without it, the offer is withdrawn.")
    private BigDecimal price;

    @Option(names = "--from", paramLabel = "TIME", description = "From when it is offered (default: now).")
    private String from;

    @Option(
            names = "--idle",
            description = "Keep offering the hours that your workloads leave idle, for at least --price.")
    private boolean isIdle;

    @Option(
            names = "--hours",
            paramLabel = "N",
            description = "With --idle: how far ahead hours are sold (default: 24).")
    private Integer hours;

    @Override
    void run() {
        if (isIdle ? from != null : hours != null) {
            throw new UserError(ExitCode.USAGE, "--hours goes with --idle, and --from goes without it");
        }
        if (isIdle) {
            book().idleFloor(lease, Optional.ofNullable(price), Optional.ofNullable(hours));
            return;
        }
        buyer().act(
                        "resell",
                        new Resell(
                                lease,
                                Optional.ofNullable(price),
                                Optional.ofNullable(from).map(time -> seconds("--from", time))));
    }
}
