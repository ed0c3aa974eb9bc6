package org.calx.grid.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.Batching.BatchPlan;
import org.calx.grid.api.internal.Batching.LocalMount;
import org.calx.grid.client.Archives;
import org.calx.grid.state.Digests;

/**
 * The local files of a job: its folder, and its other sources.
 *
 * @param home the folder, or without one the job file; what identifies the project
 */
record JobUpload(FolderFiles files, Path home) {
    private static final int PROJECT_DIGITS = 16;

    /** Finds the files, and says what is sent beside the folder and what is not sent. @return empty if the job has none */
    static Optional<JobUpload> of(Path jobFile, BatchPlan plan, Terminal terminal) {
        Path base = plan.plan().isBesideFile() ? jobFile.toAbsolutePath().getParent() : Path.of("");
        FolderFiles files =
                new FolderFiles(!plan.plan().isBesideFile() && plan.plan().takesTar());
        Optional<Path> folder = plan.plan().folder().map(written -> resolve("folder", written, base));
        if (folder.filter(path -> !Files.isDirectory(path)).isPresent()) {
            throw new UserError(ExitCode.NOT_FOUND, "folder: there is no folder " + folder.get());
        }
        folder.ifPresent(path -> files.add(path, ""));
        for (LocalMount mount : plan.uploads()) {
            Path source = resolve("file_mounts", mount.source(), base);
            if (!Files.isRegularFile(source) && !Files.isDirectory(source)) {
                throw new UserError(ExitCode.NOT_FOUND, "file_mounts: there is no file or folder " + source);
            }
            terminal.err().println("also sent: " + Terminal.text(source.toString()));
            files.add(source, mount.path() + (mount.path().endsWith("/") ? source.getFileName() : ""));
        }
        if (!plan.plan().takesTar()) {
            files.entries().entrySet().stream()
                    .filter(entry -> entry.getValue().linkTarget() != null)
                    .forEach(link -> files.note("not sent, since this cluster takes no links", link.getKey()));
        }
        files.notes().forEach(note -> terminal.err().println(Terminal.text(note)));
        return Optional.of(new JobUpload(
                        files, folder.orElse(jobFile.toAbsolutePath().normalize())))
                .filter(_ -> folder.isPresent() || !plan.uploads().isEmpty());
    }

    private static Path resolve(String key, String written, Path base) {
        try {
            Path path = written.matches("~(/.*)?")
                    ? Path.of(System.getProperty("user.home") + written.substring(1))
                    : base.resolve(written);
            return path.toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new UserError(ExitCode.USAGE, key + ": " + e.getReason(), e);
        }
    }

    InputStream tar() {
        return new TarStream(files.entries(), Digests.hex(home.toString()).substring(0, PROJECT_DIGITS));
    }

    /** @return the id of its tar archive */
    String upload(Archives archives) {
        try (InputStream tar = tar()) {
            return archives.upload(tar);
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "folder: cannot read " + e.getMessage(), e);
        }
    }
}
