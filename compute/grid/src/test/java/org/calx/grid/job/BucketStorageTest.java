package org.calx.grid.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.calx.app.config.ConfigFile;
import org.calx.grid.client.Archives;
import org.calx.grid.client.DataLink;
import org.calx.grid.state.VolumeHistory;
import org.calx.service.method.ApiException;
import org.calx.service.method.DataHandler;
import org.calx.service.shares.FairShares;
import org.calx.support.s3.BucketMark;
import org.calx.support.s3.FileHolds;
import org.calx.support.s3.S3Folder;
import org.calx.testkit.process.MemoryBucket;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketStorageTest {
    private static final int ALICE = 1;
    private static final String SPACE = FileStore.outputsOf(7);
    private static final byte[] WEIGHTS = {1, 2, 3};

    @TempDir
    Path folder;

    private MemoryBucket server;
    private Optional<S3Folder> bucket;

    @BeforeEach
    void start() throws IOException {
        server = new MemoryBucket();
        Files.writeString(folder.resolve("secret"), "secret");
        bucket = S3Folder.ofFiles(ConfigFile.readWithAnyKeys(Files.writeString(
                folder.resolve("grid.conf"),
                "files { url = \"s3://files/v\", key-id = id, secret-file = secret, endpoint = \"%s\" }"
                        .formatted(server.endpoint()))));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void anotherHostServesAndCountsWhatOneHasReceived() throws IOException {
        FileStore standby = onHost("b");
        assertThat(standby.shares.bySpace(ALICE)).isEmpty();
        FileStore active = onHost("a");
        String id = upload(active, WEIGHTS);

        standby.reload();
        archives(standby).download(id, folder.resolve("outputs"));

        assertThat(folder.resolve("outputs")).hasBinaryContent(WEIGHTS);
        assertThat(standby.shares.bySpace(ALICE)).isNotEmpty().isEqualTo(active.shares.bySpace(ALICE));
        assertThat(folder.resolve("a")).isEmptyDirectory();
    }

    @Test
    void theHostsDiskSetsNoLimit() {
        long quotaBytes = 1L << 50;
        Tickets tickets = new Tickets(InstantSource.system());

        assertThat(new FileStore(folder, quotaBytes, tickets, new FairShares(), bucket).freeBytes(ALICE))
                .isEqualTo(quotaBytes);
        assertThat(new FileStore(folder.resolve("a"), quotaBytes, tickets).freeBytes(ALICE))
                .isLessThan(quotaBytes);
    }

    @Test
    void aBucketThatFailsIsReportedAndLosesNothing() throws IOException {
        FileStore store = onHost("a");
        String id = upload(store, WEIGHTS);
        server.deny(request -> request.startsWith("GET"));

        assertThatThrownBy(() -> store.pieces(ALICE, SPACE, id)).isInstanceOf(ApiException.class);
        store.retainArchive(ALICE, SPACE, id);
        assertThat(store.problem().orElseThrow()).contains("s3://files/v/job-files/");

        server.deny(_ -> false);
        assertThat(store.pieces(ALICE, SPACE, id)).isPresent();
        assertThat(store.problem()).isEmpty();
    }

    @Test
    void tidyingFetchesAnOlderVersionsIndexOnce() throws IOException {
        FileStore store = onHost("a");
        List<String> kept = List.of(upload(store, WEIGHTS), upload(store, new byte[] {4}));
        retain(store, kept);
        String leftover = upload(store, new byte[] {5});

        server.deny(request -> request.contains(kept.getFirst()));
        retain(store, kept);

        assertThat(store.pieces(ALICE, SPACE, leftover)).isEmpty();
        assertThatThrownBy(() -> store.pieces(ALICE, SPACE, kept.getFirst())).isInstanceOf(ApiException.class);
        server.deny(_ -> false);
        assertThat(store.pieces(ALICE, SPACE, kept.getFirst())).isPresent();
    }

    @Test
    void anotherHostFindsAVolumesLastVersionAmongNewerUploads() throws IOException {
        FileStore store = onHost("a");
        PieceStorage.Space space = new PieceStorage.Space(ALICE, SPACE);
        VolumeHistory history = new VolumeHistory();
        history.writers.put(1L, "");
        for (byte content = 0; content < 3; content++) {
            history.add(upload(store, new byte[] {content}), 1, 0, 1);
            store.tidyVolume(space, history, List.of(), true);
        }
        upload(store, WEIGHTS);

        assertThat(onHost("b").archives.receipt(space).flatMap(VolumeHistory::latest))
                .isEqualTo(history.latest());
    }

    @Test
    void anArchiveThatLacksAnObjectKeepsTheOthers() throws IOException {
        String id = upload(onHost("a"), WEIGHTS);
        server.objects.keySet().removeIf(key -> key.endsWith(id));
        FileStore store = onHost("b");

        store.retainArchive(ALICE, SPACE, id);

        assertThat(store.shares.bySpace(ALICE)).containsKey(SPACE);
        assertThat(store.problem().orElseThrow()).contains("1/job-7/" + id);
    }

    @Test
    void aLateDeletionSparesWhatWasUploadedAgain() throws IOException {
        FileStore store = onHost("a");
        upload(store, WEIGHTS);
        int objectsOfOneArchive = server.objects.size();
        upload(store, new byte[] {4});
        server.deny(request -> request.startsWith("DELETE"));
        store.retainArchive(ALICE, SPACE, null);
        String id = upload(store, WEIGHTS);

        server.deny(_ -> false);
        Poll.until("the other archive is deleted", () -> {
            store.problem();
            return server.objects.size() == objectsOfOneArchive;
        });

        assertThat(onHost("b").pieces(ALICE, SPACE, id)).isPresent();
    }

    @Test
    void anEditHidesNeitherLocalFilesNorTheBucket() throws IOException {
        Path used = folder.resolve("used");
        upload(new FileStore(used, 1 << 20, new Tickets(Instant::now)), WEIGHTS);
        assertThatThrownBy(() -> BucketMark.check(used, bucket)).hasMessageContaining("calx venue store move");

        BucketMark.check(folder.resolve("new"), bucket);
        assertThatThrownBy(() -> BucketMark.check(folder.resolve("new"), Optional.empty()))
                .hasMessageContaining("are in s3://files/v/");
    }

    @Test
    void filesStayWhileABackupNamesThem() throws IOException {
        FileStore store = onHost("a");
        String id = upload(store, WEIGHTS);
        try (S3Folder.Session session = bucket.orElseThrow().open()) {
            FileHolds holds = new FileHolds(session);
            holds.add(new FileHolds.Hold("manual", 1_000, 2_000, 9_000));
            store.retainArchive(ALICE, SPACE, null);
            Poll.until(
                    "the pieces are deleted",
                    () -> store.problem().isEmpty()
                            && server.objects.keySet().stream().noneMatch(key -> key.startsWith("v/job-files/")));
            holds.sweep(9_000);
            assertThat(onHost("b").shares.bySpace(ALICE))
                    .as("they count for no quota")
                    .isEmpty();
            assertThat(holds.bringBack(Long.MAX_VALUE))
                    .as("a later backup lacks them")
                    .isZero();

            holds.bringBack(1_500);
            holds.sweep(9_001);
        }
        archives(onHost("c")).download(id, folder.resolve("outputs"));
        assertThat(folder.resolve("outputs")).hasBinaryContent(WEIGHTS);
        assertThat(server.objects.keySet()).allMatch(key -> key.startsWith("v/job-files/"));
    }

    @Test
    void aBackupWithAWrongClockKeepsItsFilesToo() throws IOException {
        Instant now = Instant.parse("2027-01-15T10:00:00Z");
        server.dateAll(now);
        try (S3Folder.Session session = bucket.orElseThrow().open()) {
            FileHolds holds = new FileHolds(session);
            for (long wrongMs : new long[] {now.toEpochMilli() + 3_000_000, now.toEpochMilli() - 3_000_000}) {
                session.put("piece", WEIGHTS);
                holds.add(new FileHolds.Hold("manual", wrongMs, wrongMs + 1_000, 1));
                holds.beforeDeletion("piece", holds.list(), now.plusSeconds(60).toEpochMilli());
                session.delete("piece");

                assertThat(holds.bringBack(wrongMs + 500)).isOne();
                server.objects.clear();
            }
        }
    }

    @Test
    void aFolderOutsideTheVenueIsNotStartedAgainOnABareMountPoint() throws IOException {
        Path disk = folder.resolve("disk");
        Path run = folder.resolve("venue/run");
        BucketMark.checkOutside(disk, run);
        Files.move(disk, folder.resolve("unmounted"));

        assertThatThrownBy(() -> BucketMark.checkOutside(disk, run)).hasMessageContaining("mount its disk");
        assertThat(disk).doesNotExist();
    }

    @Test
    void anotherDiskInsideTheVenueIsNotStartedAgainEither() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(folder)));
        Path disk = Files.createTempDirectory(memory, "calx");
        Path files = Files.createSymbolicLink(folder.resolve("files"), disk);
        Path run = folder.resolve("run");
        try {
            BucketMark.checkOutside(files, run);
        } finally {
            Files.deleteIfExists(disk.resolve(".calx-files"));
            Files.delete(disk);
        }
        Files.delete(files);

        assertThatThrownBy(() -> BucketMark.checkOutside(files, run)).hasMessageContaining("mount its disk");
    }

    @Test
    void theLastSaveInAFolderIsNewestAfterAWrongClockAndADownload() throws IOException {
        String first = upload(new FileStore(folder, 1 << 20, new Tickets(Instant::now)), WEIGHTS);
        Files.setLastModifiedTime(
                folder.resolve("1/job-7/" + first), FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
        FileStore restarted = new FileStore(folder, 1 << 20, new Tickets(Instant::now));

        String second = upload(restarted, new byte[] {4});
        archives(restarted).download(first, folder.resolve("outputs"));

        assertThat(restarted.archives.newest(new PieceStorage.Space(ALICE, SPACE), first))
                .map(KeptArchives.Reading::archive)
                .contains(second);
    }

    @Test
    void erasureTakesEveryCheckpointOutOfTheBucket() throws IOException {
        FileStore store = onHost("a");
        retain(store, List.of(upload(store, WEIGHTS), upload(store, new byte[] {4})));
        assertThat(server.objects).isNotEmpty();

        store.erase(ALICE);

        Poll.until("the bucket is empty", () -> store.problem().isEmpty() && server.objects.isEmpty());
    }

    private FileStore onHost(String name) {
        return new FileStore(folder.resolve(name), 1 << 20, new Tickets(Instant::now), new FairShares(), bucket);
    }

    private static String upload(FileStore store, byte[] content) throws IOException {
        return archives(store).upload(new ByteArrayInputStream(content));
    }

    private static Archives archives(FileStore store) {
        DataLink link = (path, ticket, body) -> {
            try {
                DataHandler.Reply reply = store.handle(
                        body == null ? "GET" : "PUT",
                        path,
                        ticket,
                        new ByteArrayInputStream(body == null ? new byte[0] : body));
                try (InputStream in = reply.body()) {
                    return new DataLink.Answer(reply.status(), in.readAllBytes());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return new Archives(link.with(() -> store.ticket(ALICE, SPACE, true)), () -> {}, _ -> {});
    }

    private static void retain(FileStore store, List<String> archives) {
        VolumeHistory history = new VolumeHistory();
        history.keptArchives = archives;
        store.tidyVolume(new PieceStorage.Space(ALICE, SPACE), history, List.of(), false);
    }
}
