package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.calx.api.internal.env.Environment;
import org.calx.provider.ToolException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;

/**
 * The head's record of an attempt that has a part on each of its nodes. The parts begin together, and one that fails stops the others.
 * All times are by the head's clock.
 */
final class Gang {
    /** The attempt. */
    public JobKey job;
    /** The GPUs or cores on all nodes. */
    public int units;
    /** How much of each node's output has been copied. The names' order is that of the ranks. */
    public Map<String, Long> logOffsets = new TreeMap<>();
    /** When all parts were ready; null until then. */
    public Long startS;
    /** The last time at which every node answered, and some part ran. */
    public long seenS;
    /** How the attempt ends; null while nothing has stopped it. */
    public Run.State outcome;
    /** The exit code of the first part that failed. */
    public int exitCode;
    /** Whether all parts have ended or are lost, and their output has been copied. */
    public boolean hasEnded;

    Run run() {
        if (!hasEnded) {
            return new Run(job, startS == null ? Run.State.QUEUED : Run.State.RUNNING, null, startS, null, units);
        }
        return new Run(
                job,
                outcome,
                outcome == Run.State.EXITED ? exitCode : null,
                startS == null ? seenS : startS,
                seenS,
                units);
    }

    /** Sets the outcome, unless it has one. */
    void stop(Run.State state, int code) {
        if (outcome == null) {
            outcome = state;
            exitCode = code;
        }
    }

    /** Polls every node. While one is silent but not yet down, the attempt cannot end, since a failure may be that node's. */
    void advance(Function<String, Server> servers, Path log) {
        List<ServerJobs.Part> parts = new ArrayList<>();
        boolean isKnown = true;
        for (String node : logOffsets.keySet()) {
            Server server = servers.apply(node);
            try {
                Optional<ServerJobs.Part> part = server.isDown() ? Optional.empty() : poll(server, log);
                part.ifPresent(parts::add);
                if (part.isEmpty() || part.get().run().state() == Run.State.LOST) {
                    outcome = Run.State.LOST;
                }
            } catch (ToolException | IOException _) {
                isKnown = false;
            }
        }
        if (!isKnown) {
            return;
        }
        if (outcome != Run.State.LOST) {
            long agoS =
                    parts.stream().mapToLong(ServerJobs.Part::endedAgoS).min().orElseThrow();
            seenS = Math.max(seenS, Environment.now().getEpochSecond() - Math.max(0, agoS));
        }
        if (parts.stream().allMatch(part -> part.run().hasEnded() && part.log().length < ServerJobs.PIECE_BYTES)) {
            stop(Run.State.EXITED, 0);
            hasEnded = true;
        } else if (startS == null && outcome == null && parts.stream().noneMatch(ServerJobs.Part::lacksContainer)) {
            startS = seenS;
        }
    }

    private Optional<ServerJobs.Part> poll(Server server, Path log) throws IOException {
        Optional<ServerJobs.Part> part =
                server.jobs.poll(job, startS != null && outcome == null, logOffsets.get(server.name));
        if (part.isPresent()) {
            Run run = part.get().run();
            if (run.hasEnded() && !Objects.equals(run.exitCode(), 0)) {
                stop(run.state(), Objects.requireNonNullElse(run.exitCode(), 0));
            } else if (!run.hasEnded() && outcome != null) {
                server.engine.cancel(job);
            }
            Files.write(log, part.get().log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            logOffsets.put(server.name, part.get().logOffset());
        }
        return part;
    }
}
