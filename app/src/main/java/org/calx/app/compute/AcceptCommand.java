package org.calx.app.compute;

import org.calx.grid.api.Renting.LeaseId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code calx compute accept}. */
@Command(name = "accept", description = "Pay for a lease that has ended now, and waive its dispute window.")
final class AcceptCommand extends GridCall {
    @Parameters(paramLabel = "LEASE", description = "The lease's number.")
    private long lease;

    @Override
    void run() {
        buyer().act("accept_usage", new LeaseId(lease));
    }
}
