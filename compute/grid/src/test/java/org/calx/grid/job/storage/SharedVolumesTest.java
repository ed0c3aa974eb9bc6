package org.calx.grid.job.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.calx.grid.Market;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.JobStatus;
import org.calx.grid.api.Tasks.VolumeName;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.api.internal.Versioning.OpenedVolume;
import org.calx.grid.api.internal.Versioning.VolumeClash;
import org.calx.grid.api.internal.Versioning.VolumeDetails;
import org.calx.grid.protocol.Syncing;
import org.calx.report.Seeds;
import org.calx.service.method.NoParams;
import org.junit.jupiter.api.Test;

/** Writers side by side. */
class SharedVolumesTest extends VolumeWritersTestBase {
    @Test
    void eightJobsWriteAtOnceAndNothingIsLost() throws IOException {
        Random random = Seeds.random();
        share(true);
        Map<String, String> expected = new HashMap<>(Map.of("model", "weights"));
        put("model", "weights");
        List<Long> jobs = new ArrayList<>(Stream.generate(this::run).limit(8).toList());
        assertThat(sync()).extracting(Syncing.Details::jobId).containsExactlyElementsOf(jobs);
        Map<Long, Map<String, String>> folders = new HashMap<>();
        jobs.forEach(job -> folders.put(job, new TreeMap<>(expected)));

        for (int round = 0; round < 3; round++) {
            Map<Long, String> uploaded = new HashMap<>();
            for (long job : jobs) {
                String path = "runs/" + job + "/" + random.nextInt(2);
                boolean deletes = folders.get(job).containsKey(path) && random.nextBoolean();
                String text = deletes ? null : job + " in round " + round;
                Stream.of(folders.get(job), expected).forEach(files -> files.compute(path, (_, _) -> text));
                uploaded.put(job, upload(job, folders.get(job)));
            }
            put("model", "weights " + round);
            expected.put("model", "weights " + round);
            Collections.shuffle(jobs, random);
            jobs.forEach(job -> move(job, Optional.of(uploaded.get(job))));
            // Its answer was lost.
            market.restart();
            move(jobs.getFirst(), Optional.of(uploaded.get(jobs.getFirst())));
            assertThat(get(null)).isEqualTo(expected);
        }
        assertThat(details().clashes()).isEmpty();
    }

    @Test
    void theLastWriterWinsAndTheLosingSaveStaysForThirtyDays() throws IOException {
        share(true);
        long first = run();
        long second = run();
        save(first, Map.of("best", "first", "log-1", "1", "same", "x"));
        save(second, Map.of("best", "second", "log-2", "2", "same", "x"));
        save(first, Map.of("best", "first", "log-1", "11", "same", "x"));

        assertThat(get(null)).isEqualTo(Map.of("best", "second", "log-1", "11", "log-2", "2", "same", "x"));
        assertThat(details().clashes())
                .extracting(clash -> List.of(clash.jobId(), clash.files(), clash.path()))
                .containsExactly(List.of(second, 1, "best"));
        long lost = details().clashes().getFirst().lostVersion();
        commands().show(Optional.empty(), Optional.empty(), Optional.empty());
        assertThat(out.toString(UTF_8)).contains("\nClash: job " + second, "calx volume get data FOLDER --at " + lost);
        Stream.of(first, second).forEach(id -> market.call(ALICE, "cancel_job", new JobId(id), JobView.class));
        assertThat(market.call(ALICE, "get_job", new JobId(second), JobStatus.class)
                        .note())
                .hasValueSatisfying(note -> assertThat(note).contains("replaced another writer's best"));

        market.skip(29 * 24 * Market.HOUR);
        assertThat(get(lost)).isEqualTo(Map.of("best", "first", "log-1", "1", "same", "x"));
        market.skip(25 * Market.HOUR);
        assertThatThrownBy(() -> get(lost)).hasMessageContaining("has no version");
    }

    @Test
    void jobsThatClashAtEachCheckpointKeepTheirLastLosingSavesOnly() throws IOException {
        share(true);
        long first = run();
        long second = run();
        for (int step = 0; step < 8; step++) {
            save(first, Map.of("best", ("a" + step).repeat(100_000)));
            save(second, Map.of("best", ("b" + step).repeat(100_000)));
        }

        List<String> kept = new ArrayList<>();
        for (VolumeClash clash : details().clashes()) {
            kept.add(get(clash.lostVersion()).get("best").substring(0, 2));
        }
        assertThat(kept).containsExactly("a0", "b6", "a7");
        assertThat(market.call(ALICE, "get_storage", new NoParams(), StorageView.class)
                        .volumeBytes())
                .as("of 3.2 MB that were saved")
                .isLessThan(1_600_000);
    }

    @Test
    void aFileThatReplacesAFolderIsAClashAndADeletedFolderKeepsNewFiles() throws IOException {
        share(true);
        put("a/old", "1");
        put("b/old", "2");
        long job = run();
        put("a/new", "3");
        put("b/new", "4");

        save(job, Map.of("a", "file"));

        assertThat(get(null)).isEqualTo(Map.of("a", "file", "b/new", "4"));
        assertThat(details().clashes()).extracting(VolumeClash::path).containsExactly("a/new");
    }

    @Test
    void aLocalFolderInThePlaceOfAFileIsNamedAndStays() throws IOException {
        put("step", "1");
        Path kept = Files.createDirectories(home.resolve("copy/step"));

        assertThatThrownBy(() -> commands().get("", Optional.empty(), kept.getParent()))
                .hasMessageContaining("step is a folder, where the volume has a file");
        assertThat(kept).isEmptyDirectory();
    }

    @Test
    void uploadsNeverFailEachOtherAndFilesAreDeletedSingly() throws IOException {
        put("old/file", "0");
        commands().show(Optional.of(1), Optional.empty(), Optional.empty());
        duringUpload = () -> {
            put("second", "2");
            commands().remove("old");
        };
        put("first", "1");
        assertThat(get(null)).isEqualTo(Map.of("first", "1", "second", "2"));

        duringUpload = () -> put("first", "loses");
        put("first", "wins");
        assertThat(out.toString(UTF_8)).contains("an upload replaced another writer's first");
        assertThat(get(null)).containsEntry("first", "wins");
        assertThatThrownBy(() -> commands().remove("")).hasMessageContaining("name a file");
        assertThatThrownBy(() -> commands().remove("third")).hasMessageContaining("has no third");
    }

    @Test
    void aReleasedClientsUploadMergesToo() throws IOException {
        put("old", "0");
        commands().show(Optional.of(1), Optional.empty(), Optional.empty());
        OpenedVolume opened =
                market.call(ALICE, "open_volume", Map.of("name", "data", "use", "put"), OpenedVolume.class);
        String archive = upload(opened::ticket, Map.of("old", "0", "own", "1"), true);
        put("old", "2");

        Map<String, Object> request = Map.of("name", "data", "base_version", opened.version(), "archive", archive);
        LongStream.range(0, 2).forEach(_ -> market.call(ALICE, "save_volume", request, VolumeDetails.class));

        assertThat(get(null)).isEqualTo(Map.of("old", "2", "own", "1"));
    }

    @Test
    void aQuoteSaysHowToAvoidWaitingAndSharingStartsThoseThatWait() throws IOException {
        String array = JOB + "array: {SEED: [1, 2]}\n";
        assertThat(notes(array)).anyMatch(note -> note.contains("one at a time; calx volume set data --shared"));
        long first = run();
        assertThat(notes(JOB))
                .anyMatch(note -> note.matches("it waits.* job " + first + "; calx volume set data --shared.*"));
        long second = run();
        assertThat(sync()).hasSize(1);

        share(true);
        market.skip(1);
        market.skip(1);
        assertThat(notes(array)).noneMatch(note -> note.contains("volume"));
        save(second, Map.of("second", "2"));
        save(first, Map.of("first", "1"));

        assertThat(get(null)).containsOnlyKeys("first", "second");
        assertThatThrownBy(() -> share(false)).hasMessageContaining("in use by job");
        assertThatThrownBy(() -> market.call(ALICE, "delete_volume", new VolumeName("data"), String.class))
                .hasMessageContaining("in use by job");
    }

    private List<String> notes(String file) {
        return market.call(ALICE, "plan_batch", Map.of("file", file), Batching.BatchPlan.class)
                .notes();
    }
}
