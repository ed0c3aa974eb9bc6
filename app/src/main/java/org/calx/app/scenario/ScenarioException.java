package org.calx.app.scenario;

/**
 * A line of a scenario is wrong. The message names the file and the line.
 *
 * @deprecated use {@link org.calx.lab.scenario.ScenarioException}
 */
@Deprecated
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ScenarioException(org.calx.lab.scenario.ScenarioException cause) {
        super(cause.getMessage(), cause);
    }
}
