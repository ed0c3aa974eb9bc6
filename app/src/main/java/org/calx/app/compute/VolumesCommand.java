package org.calx.app.compute;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code calx volume}. */
@Command(name = "volumes", description = "List your volumes, or fill, read or delete one.")
final class VolumesCommand extends GridCall {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The volume's name.")
    private String name;

    @Option(names = "--delete", paramLabel = "NAME", description = "Delete this volume with its contents.")
    private String deleted;

    @Option(names = "--put", paramLabel = "SOURCE", description = "The local file or folder to upload.")
    private Path source;

    @Option(names = "--get", paramLabel = "FOLDER", description = "The local folder to download into.")
    private Path folder;

    @Option(names = "--path", paramLabel = "PATH", description = "A file or folder in the volume (default: its top).")
    private String path = "";

    @Option(names = "--at", paramLabel = "VERSION", description = "The version to read (default: the latest).")
    private Long version;

    @Option(names = "--mirror", description = "Also remove the files at that path that the source lacks.")
    private boolean isMirror;

    @Option(names = "--history", description = "List the volume's versions.")
    private boolean showsHistory;

    @Option(names = "--keep", paramLabel = "COUNT", description = "Keep this many versions, and delete older ones.")
    private Integer keep;

    @Option(names = "--share", description = "Let your colleagues change and delete it.")
    private boolean share;

    @Option(names = "--private", description = "Stop sharing it.")
    private boolean isPrivate;

    @Option(names = "--shared", description = "Let jobs and uploads write it side by side. This creates a new volume.")
    private boolean isConcurrent;

    @Option(names = "--exclusive", description = "Let one job write it at a time.")
    private boolean isExclusive;

    @Option(names = "--remove", paramLabel = "PATH", description = "The file or folder in the volume.")
    private String removed;

    @Override
    void run() {
        boolean isSettings = showsHistory || keep != null || share || isPrivate || isConcurrent || isExclusive;
        long actions = Stream.of(source != null, folder != null, removed != null, isSettings)
                .filter(is -> is)
                .count();
        if (name == null && (actions > 0 || version != null || !path.isEmpty())) {
            throw new UserError(ExitCode.USAGE, "name a volume");
        }
        if (actions > 1 || share && isPrivate || isConcurrent && isExclusive || name != null && deleted != null) {
            throw new UserError(ExitCode.USAGE, "these options exclude each other");
        }
        if (name == null) {
            jobs().volumes(Optional.ofNullable(deleted));
        } else if (source != null) {
            volume(name).put(source, path, isMirror);
        } else if (folder != null) {
            volume(name).get(path, Optional.ofNullable(version), folder);
        } else if (removed != null) {
            volume(name).remove(removed);
        } else if (isSettings) {
            volume(name).show(Optional.ofNullable(keep), choice(share, isPrivate), choice(isConcurrent, isExclusive));
        } else {
            volume(name).list(path, Optional.ofNullable(version));
        }
    }

    private static Optional<Boolean> choice(boolean isOn, boolean isOff) {
        return isOn || isOff ? Optional.of(isOn) : Optional.empty();
    }
}
