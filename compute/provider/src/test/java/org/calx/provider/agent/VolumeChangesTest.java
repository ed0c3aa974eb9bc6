package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.internal.Versioning.VolumeDetails;
import org.calx.grid.api.internal.Versioning.VolumeVersion;
import org.calx.grid.client.DataLink;
import org.calx.provider.Disk;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

/** A save packs only what has changed, and misses none of that. The oracle is the job's own listing of its folder. */
class VolumeChangesTest extends AgentTestBase {
    private static final String LIST =
            "(cd v; find . -printf '%y %m %l %p\\n' | sort; find . -type f -exec md5sum {} + | sort) | md5sum";

    private final AtomicLong maxPackedBytes = new AtomicLong();

    @Override
    DataLink.Answer exchange(String path, String ticket, byte[] body) {
        Stream.of("checkpoints", KeptOutputs.FOLDER)
                .flatMap(name -> Disk.list(folder.resolve(name)).stream())
                .forEach(file -> maxPackedBytes.accumulateAndGet(file.toFile().length(), Math::max));
        return super.exchange(path, ticket, body);
    }

    @Test
    void checkpointsAndTheLastSavePackOnlyChanges() throws IOException {
        finish(start("""
                cd v; mkdir data a b gone; head -c 6M /dev/urandom | split -b 64k - data/
                echo 1 | tee a/x c log.out mode open gone/x; echo 2 | tee b/x d; touch -d @1000000 a/x b/x c d"""));
        assertThat(maxPackedBytes.getAndSet(0)).isGreaterThan(6 << 20);

        JobView job = start("""
                step() { touch at$1; until [ -e go$1 ]; do sleep 0.05; done; }
                echo one line >> v/log.out; exec 3>> v/open; echo 2 >&3; step 1
                exec 3>&-; mv v/a v/t; mv v/b v/a; mv v/t v/b; rm -r v/gone; step 2
                cp -p v/d v/c; chmod +x v/mode; ln -s c v/link; echo > 'v/new
                line'; mkdir v/gone; rm v/data/aa
                """ + LIST);
        for (String step : List.of("1", "2")) {
            Path work = folder.resolve("leases/" + lease.leaseId() + "/scratch/work");
            await(() -> Files.exists(work.resolve("at" + step)));
            awaitCheckpoint();
            Files.createFile(work.resolve("go" + step));
        }
        String written = finish(job);

        assertThat(maxPackedBytes.get()).isBetween(1L, 32L << 10);
        assertThat(finish(start(LIST))).hasSizeGreaterThan(32).isEqualTo(written);
    }

    @Test
    void theLastSmallFileOfAPieceLetsGoOfIt() {
        finish(start("head -c 2M /dev/urandom | split -b 64k - v/"));
        finish(start("find v -type f ! -name aa -delete"));
        String written = finish(start("echo > v/note; " + LIST));

        assertThat(latest().bytes()).isBetween(64L << 10, 128L << 10);
        assertThat(finish(start(LIST))).isEqualTo(written);
    }

    /** Time passes only between checkpoints, so that the lease does not end on a slow machine. */
    private void awaitCheckpoint() {
        long before = latest().version();
        Poll.slowlyUntil("a checkpoint is saved", () -> {
            boolean isSaving = Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().startsWith("calx-" + lease.leaseId() + "-"));
            now = now.plusSeconds(isSaving ? 0 : HEARTBEAT_S);
            cycle();
            return latest().version() > before;
        });
    }

    private VolumeVersion latest() {
        return buyer.call("get_volume", new Tasks.VolumeName("data"), VolumeDetails.class)
                .versions()
                .getLast();
    }

    private JobView start(String script) {
        Tasks.Task task = new Tasks.Task(
                "volumes: {v: data}\ncommand: |\n" + script.indent(2),
                Optional.of(lease.leaseId()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return buyer.call(
                "run_job",
                new Tasks.RunTask(
                        UUID.randomUUID().toString(), task, Optional.empty(), Optional.empty(), Optional.empty()),
                JobView.class);
    }

    /** Returns the last line of a job's log. */
    private String finish(JobView job) {
        await(() -> view(job).state().isFinal() && !buyer.status(job.jobId()).isDelivering());
        assertThat(view(job).exitCode()).contains(0);
        assertThat(buyer.status(job.jobId()).note()).isEmpty();
        return new String(log(job), UTF_8).lines().reduce("", (_, last) -> last);
    }
}
