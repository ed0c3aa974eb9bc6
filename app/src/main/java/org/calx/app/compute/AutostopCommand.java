package org.calx.app.compute;

import java.util.Optional;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.internal.autostop.Idling;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx instance autostop} and {@code calx lease autostop}. */
@Command(
        name = "autostop",
        description = "Release an idle lease for the usual fee, or stop an idle instance and keep its disk.")
final class AutostopCommand extends GridCall {
    @Parameters(index = "0", paramLabel = "LEASE", description = "The lease's number, or an instance's name.")
    private String lease;

    @Parameters(index = "1", paramLabel = "MINUTES", description = "How long it may be idle; 0 to keep it.")
    private int minutes;

    @Option(
            names = "--wait-for",
            paramLabel = "WHAT",
            description = "What autostop waits for: 'connections' (at first), or also running 'work'.")
    private WaitFor waitFor;

    /** What counts as use. */
    enum WaitFor {
        CONNECTIONS,
        WORK
    }

    @Override
    void run() {
        Optional<Boolean> waitsForWork = Optional.ofNullable(waitFor).map(WaitFor.WORK::equals);
        if (StartCommands.isName(lease)) {
            instances().autostop(lease, minutes, waitsForWork);
            return;
        }
        Tasks.Autostop limit =
                new Tasks.Autostop(leaseOf(lease), Optional.of(minutes).filter(given -> given != 0));
        buyer().act("set_autostop", new Idling.Autostop(limit, waitsForWork));
    }
}
