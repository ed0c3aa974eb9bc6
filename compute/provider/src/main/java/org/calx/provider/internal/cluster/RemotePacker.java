package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.JobKey;

/** Makes a packer that runs on a server look like a process of the head. */
public final class RemotePacker {
    /** Marks a command that {@link #start} runs on a server. The server, the key's file and the job follow it. */
    private static final String MARKER = "calx-remote-packer";

    private static final int FIRST_ARGUMENT = 4;
    private static final int IO_ERROR = 74;

    /** Prints the archive, and then acts out the result in the file {@code $0}. */
    private static final String REPLAY = "cat; { read -r code; cat >&2; } <\"$0\"; exit ${code:-" + IO_ERROR + "}";

    private RemotePacker() {}

    static ProcessBuilder of(Server server, Path keyFile, JobKey job) {
        return new ProcessBuilder(MARKER, server.address, keyFile.toString(), job.name());
    }

    /** A packer without an archive, so that the last checkpoint stands. */
    static ProcessBuilder ofLostNode() {
        return new ProcessBuilder(
                "sh", "-c", "echo 'its first node was lost, with all that it wrote after its last checkpoint' >&2");
    }

    /** Starts any engine's packer. */
    public static Process start(ProcessBuilder packer) throws IOException {
        List<String> words = packer.command();
        if (!MARKER.equals(words.getFirst())) {
            return packer.start();
        }
        Server server = new Server(words.get(1), Path.of(words.get(2)));
        JobKey job = JobKey.parse(words.get(3)).orElseThrow();
        Path result = Files.createTempFile(MARKER, "");
        // The caller closes the input of its process, so the archive enters through another.
        List<Process> pipe = ProcessBuilder.startPipeline(
                List.of(new ProcessBuilder("cat"), new ProcessBuilder("sh", "-c", REPLAY, result.toString())));
        Wire.inBackground(() -> {
            try (server;
                    OutputStream archive = pipe.getFirst().getOutputStream()) {
                ServerJobs.Piece piece;
                do {
                    piece = server.jobs.pack(job, words.subList(FIRST_ARGUMENT, words.size()));
                    archive.write(piece.bytes());
                } while (piece.result() == null);
                Disk.write(result, piece.result());
            } catch (IOException | InterruptedException | ToolException e) {
                System.getLogger(RemotePacker.class.getName())
                        .log(System.Logger.Level.WARNING, "cannot pack " + job.name() + ": " + e.getMessage());
            } finally {
                pipe.getLast().onExit().thenRun(() -> Disk.delete(result));
            }
        });
        return pipe.getLast();
    }
}
