package org.calx.grid.instance;

import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Instance;

/** What an instance runs at each start. */
final class InstanceScript {
    /** Not every image's {@code sleep} knows {@code infinity}. */
    private static final String IDLE = "exec sleep 2147483647";

    /** A stock image's entry point is a shell, which ends at once; its instance is still a machine to work on. Older agents have none. */
    private static final String SERVE =
            "[ ! -x %1$s ] || CALX_ENTRY_POINT_OPTIONAL=1 %1$s </dev/null; ".formatted(Syncing.ENTRY_POINT_PROGRAM)
                    + IDLE;

    private InstanceScript() {}

    static String of(Instance instance) {
        if (instance.isFilesOnly) {
            return IDLE;
        }
        if (!instance.command.isBlank()) {
            return instance.command;
        }
        return instance.runsEntryPoint && !instance.ports.isEmpty() ? SERVE : IDLE;
    }
}
