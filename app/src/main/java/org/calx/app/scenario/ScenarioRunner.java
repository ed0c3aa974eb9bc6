package org.calx.app.scenario;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.IntPredicate;

/**
 * Runs a scenario file and prints its events.
 *
 * @deprecated use {@link org.calx.lab.scenario.ScenarioRunner}
 */
@Deprecated
public final class ScenarioRunner {
    private ScenarioRunner() {}

    /** Runs a scenario. @throws ScenarioException if a line is wrong */
    public static void run(Path file, Appendable out) throws IOException {
        run(file, out, _ -> false);
    }

    /** Runs a scenario, restarting from a snapshot before the chosen commands. @return the number of commands */
    public static int run(Path file, Appendable out, IntPredicate restartBefore) throws IOException {
        try {
            return org.calx.lab.scenario.ScenarioRunner.run(file, out, restartBefore);
        } catch (org.calx.lab.scenario.ScenarioException e) {
            throw new ScenarioException(e);
        }
    }
}
