package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.engine.Job;

/** Copies a job's files from the head to a server, and then closes its connection. */
record InboxCopy(Server server, Job job, Path inbox) implements Callable<Void> {
    @Override
    public Void call() throws IOException {
        try (server;
                Stream<Path> files = Files.walk(inbox)) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> send(file, inbox.relativize(file).toString()));
            if (job.folder() != null) {
                send(job.folder(), ServerJobs.ZIP);
            }
        }
        return null;
    }

    private void send(Path file, String name) {
        for (long offset = 0; offset <= file.toFile().length(); offset += ServerJobs.PIECE_BYTES) {
            server.jobs.write(job.key(), name, offset == 0, Disk.read(file, offset, ServerJobs.PIECE_BYTES));
        }
    }
}
