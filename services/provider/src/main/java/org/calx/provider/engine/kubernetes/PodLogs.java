package org.calx.provider.engine.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Run;

/** The output of all of a job's pods as one file, which only grows. @param note the job's file, beside which it is kept */
record PodLogs(Tools tools, List<String> kubectl, Path note) {
    private static final int MAX_POD_BYTES = 64 << 20;

    /** Adds what is new. The API has no offset, so each pod's whole log is read. Of several pods that still run, it takes whole lines. */
    void update(Run run, int pods) {
        int[] offsets = Disk.load(file("offsets"), int[].class).orElseGet(() -> new int[pods]);
        for (int rank = 0; rank < pods; rank++) {
            List<String> command = new ArrayList<>(kubectl);
            command.addAll(List.of(
                    "logs",
                    run.job().name() + "-" + rank,
                    "--namespace=" + Manifests.namespace(run.job().leaseId()),
                    "--limit-bytes=" + MAX_POD_BYTES));
            byte[] log = tools.attempt(command, "").output();
            int end = log.length;
            while (pods > 1 && !run.hasEnded() && end > 0 && log[end - 1] != '\n') {
                end--;
            }
            if (end > offsets[rank]) {
                try {
                    Files.write(
                            file("log"),
                            Arrays.copyOfRange(log, offsets[rank], end),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.APPEND);
                } catch (IOException e) {
                    throw new ToolException("keep the log of " + run.job().name(), e);
                }
                offsets[rank] = end;
                Disk.save(file("offsets"), offsets);
            }
        }
    }

    byte[] read(long offset, int maxBytes) {
        return Disk.read(file("log"), offset, maxBytes);
    }

    private Path file(String kind) {
        return Path.of(note + "." + kind);
    }
}
