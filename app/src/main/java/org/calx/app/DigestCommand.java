package org.calx.app;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.calx.cluster.StoppedNode;
import org.calx.venue.backup.Restore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx digest}. */
@Command(name = "digest", description = "Print the state digest of a stopped exchange's data folder.")
final class DigestCommand implements Callable<Integer> {
    @Option(names = "--dir", required = true, paramLabel = "FOLDER", description = "Data folder.")
    private Path folder;

    @Option(names = "--from-log", description = "Replay the whole log and ignore snapshots.")
    private boolean fromLog;

    @Option(
            names = "--event",
            paramLabel = "N",
            description = "The digest after this event, as /state or a backup names it.")
    private Long event;

    @Override
    public Integer call() {
        if (fromLog && event != null) {
            throw new UserError(ExitCode.USAGE, "give --event or --from-log, not both");
        }
        try (StoppedNode node = StoppedNodes.open(folder)) {
            if (event == null) {
                System.out.println(text((fromLog ? node.stateFromLog() : node.state()).stateDigest()));
            } else {
                Restore.digestsAt(node, event).forEach(System.out::println);
            }
            return ExitCode.OK;
        }
    }

    /** A digest as 16 hexadecimal digits. */
    static String text(long digest) {
        return "%016x".formatted(digest);
    }
}
