package org.calx.grid.job.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.SELLER;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.calx.grid.Market;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.Tasks.VolumeName;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Storage.StorageView;
import org.calx.grid.api.internal.Versioning.OpenedVolume;
import org.calx.grid.cli.Terminal;
import org.calx.grid.cli.VolumeCommands;
import org.calx.grid.client.Archives;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.Version;
import org.calx.grid.client.internal.versions.VersionWriter;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Digests;
import org.calx.model.ApiKey;
import org.calx.service.method.Caller;
import org.calx.service.method.DataHandler;
import org.calx.service.method.NoParams;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A buyer's volume commands against the service, and an agent that knows only tar archives. */
class VolumeVersionsTest {
    private static final int MIB = 1 << 20;
    private static final String SECRET = Digests.hex("cluster-1");
    private static final Caller OWNER = Caller.account(ALICE, "key");
    private static final String JOB = "resources: {model: H100, gpus: 1, hours: 1}\ncommand: train\n";
    private static final String WRITER = "volumes: {data: data}";
    private static final String READER = "volumes: {data: {name: data, read_only: true}}";

    @TempDir
    Path folder;

    @TempDir
    Path home;

    private final Random random = new Random(1);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Market market;
    private long movedBytes;
    private long restartAtBytes = Long.MAX_VALUE;
    private boolean isServiceUnknown;
    private long breakAtBytes = Long.MAX_VALUE;

    @BeforeEach
    void open() throws IOException {
        market = new Market(folder, "limits { paying.storage = 12m }", true);
        market.venue.done(market.venue.operator.registerApiKey(new ApiKey("key", ALICE, ApiKey.TRADE)));
        market.cluster(SELLER, 2, "2.00", 0);
        sync();
        market.work();
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    void onlyChangesTravelAndEarlierVersionsStay() throws IOException {
        byte[] first = write("set/0", 10_000);
        for (int number = 1; number < 50; number++) {
            write("set/" + number, 10_000);
        }
        put(false);
        get(null);
        byte[] second = write("set/0", 10_000);
        Files.delete(home.resolve("in/set/1"));

        put(true);
        assertThat(movedBytes).isLessThan(20_000);
        market.restart();
        assertThat(get(null).resolve("set/0")).hasBinaryContent(second);
        assertThat(movedBytes).isLessThan(20_000);

        assertThat(get(1L).resolve("set/0")).hasBinaryContent(first);
        commands().list("set", Optional.empty());
        assertThat(out.toString(UTF_8)).contains("set/2\n").doesNotContain("set/1\n");
        commands().show(Optional.of(1), Optional.empty(), Optional.empty());
        assertThatThrownBy(() -> get(1L)).hasMessageContaining("has no version 1");
    }

    @Test
    void brokenTransfersResumeInsideAFile() throws IOException {
        byte[] content = write("large", 9 * MIB);
        for (Runnable transfer : List.<Runnable>of(() -> put(false), () -> get(null))) {
            breakAtBytes = 8 * MIB;
            assertThatThrownBy(transfer::run).hasMessage("the line is down");
            market.restart();
            market.skip(Market.HOUR);
            breakAtBytes = 2 * MIB;
            transfer.run();
        }
        assertThat(Arrays.equals(Files.readAllBytes(home.resolve("out/large")), content))
                .isTrue();
    }

    @Test
    void anUploadGoesOnThroughARestartOfTheVenue() throws IOException {
        byte[] content = write("large", 9 * MIB);
        restartAtBytes = 8 * MIB;
        put(false);

        assertThat(restartAtBytes).as("it has restarted").isEqualTo(Long.MAX_VALUE);
        assertThat(movedBytes).isLessThan(10 * MIB);
        assertThat(Arrays.equals(Files.readAllBytes(get(null).resolve("large")), content))
                .isTrue();
    }

    @Test
    void aFullQuotaLosesNoVersionAndLeavesNoHalfUpload() throws IOException {
        byte[] first = write("a", 100);
        put(false);
        byte[] second = write("a", 100);
        put(false);
        write("large", 13 * MIB);

        assertThatThrownBy(() -> put(false)).hasMessageContainingAll("is unchanged", "at most 12 MiB");

        assertThat(get(1L).resolve("a")).hasBinaryContent(first);
        assertThat(get(null).resolve("a")).hasBinaryContent(second);
        assertThat(storedBytes()).isLessThan(MIB);
    }

    @Test
    void aReaderKeepsItsVersionWhileAWriterSavesAndAnEarlierAgentGetsTar() throws IOException {
        write("large", 9 * MIB);
        put(false);
        commands().show(Optional.of(1), Optional.empty(), Optional.empty());
        long writer = run(WRITER);
        long reader = run(READER);
        assertThatThrownBy(() -> put(false)).hasMessageContaining("in use by job " + writer);
        archiveOf(writer);
        Files.move(home.resolve("in/large"), home.resolve("expected"));
        byte[] saved = write("by-job", 100);
        tar("-cf", "saved.tar", "-C", "in", ".");
        String archive = agent(writer).upload(new ByteArrayInputStream(Files.readAllBytes(home.resolve("saved.tar"))));
        move(writer, Optional.of(archive));
        market.restart();

        agent(reader).download(archiveOf(reader), home.resolve("read.tar"));
        tar("-xf", "read.tar");
        assertThat(Files.mismatch(home.resolve("large"), home.resolve("expected")))
                .isEqualTo(-1);

        Stream.of(writer, reader).forEach(id -> market.call(ALICE, "cancel_job", new JobId(id), JobView.class));
        market.skip(Market.HOUR);
        assertThat(storedBytes()).isLessThan(MIB);
        commands().put(home.resolve("saved.tar"), "more/", false);
        assertThat(get(null).resolve("by-job")).hasBinaryContent(saved);
        assertThat(home.resolve("out/more/saved.tar")).exists();
    }

    @Test
    void aDownloadNeitherCreatesNorFollowsALinkOutOfItsFolder() throws IOException {
        write("sub/file", 1);
        Files.createSymbolicLink(home.resolve("in/sub/up"), Path.of("../../in"));
        Files.createSymbolicLink(home.resolve("in/near"), Path.of("sub/file"));
        put(false);
        assertThat(out.toString(UTF_8)).contains("lack their targets: 1, such as sub/up");
        assertThat(get(null).resolve("near")).isSymbolicLink();
        assertThat(home.resolve("out/sub/up")).doesNotExist();

        Files.createSymbolicLink(home.resolve("out/sub"), Files.move(home.resolve("out/sub"), home.resolve("far")));
        assertThatThrownBy(() -> get(null)).hasMessageContaining("is a link");
    }

    @Test
    void anUploadEndsWithItsVolumeAndLeavesNothing() {
        String ticket = market.as(OWNER)
                .call("private/grid.open_volume", Map.of("name", "data", "use", "put"), OpenedVolume.class)
                .ticket();
        market.call(ALICE, "delete_volume", new VolumeName("data"), String.class);

        assertThat(exchange("pieces/" + Digests.hex("late"), ticket, "late".getBytes(UTF_8))
                        .status())
                .isEqualTo(410);
        assertThat(storedBytes()).isZero();
    }

    @Test
    void anUnmountedDiskOrAnUnsetVariableReplacesNothing() throws IOException {
        byte[] content = write("a", 100);
        put(false);
        Files.delete(home.resolve("in/a"));

        assertThatThrownBy(() -> put(true)).hasMessageContaining("has no files");
        assertThatThrownBy(() -> commands().put(Path.of(""), "", true)).hasMessageContaining("source is empty");
        assertThat(get(null).resolve("a")).hasBinaryContent(content);
    }

    @Test
    void aReadersQuoteSaysThatItsVolumeIsUnfinished() throws IOException {
        long writer = run(WRITER);
        assertThat(readerNotes()).anyMatch(note -> note.contains("data is still empty"));
        saveEmptyFiles(writer, "a");
        assertThat(readerNotes()).anyMatch(note -> note.contains("job " + writer + " is still writing"));
    }

    @Test
    void aDownloadThatLeavesOutAFileFailsAfterTheOthers() throws IOException {
        saveEmptyFiles(run(WRITER), "café", "z");

        assertThatThrownBy(() -> get(null)).hasMessageContaining("but 1 whose names are not valid");
        assertThat(home.resolve("out/z")).exists();
    }

    private void saveEmptyFiles(long jobId, String... latin1Paths) throws IOException {
        List<FileEntry> files = Stream.of(latin1Paths)
                .map(path -> new FileEntry(path, FileEntry.FILE, 0, 0, "", List.of()))
                .toList();
        move(jobId, Optional.of(new VersionWriter(agent(jobId), Version.EMPTY).finish(files)));
    }

    private List<String> readerNotes() {
        return market.as(OWNER)
                .call("private/grid.plan_batch", Map.of("file", JOB + READER), Batching.BatchPlan.class)
                .notes();
    }

    private byte[] write(String path, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        Path file = home.resolve("in").resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        return content;
    }

    private void tar(String... arguments) throws IOException {
        List<String> command =
                Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList();
        assertThat(new ProcessBuilder(command)
                        .directory(home.toFile())
                        .start()
                        .onExit()
                        .join()
                        .exitValue())
                .isZero();
    }

    private VolumeCommands commands() {
        movedBytes = 0;
        out.reset();
        Terminal terminal =
                new Terminal(new PrintStream(out), new PrintStream(out), InputStream.nullInputStream(), false, true);
        return new VolumeCommands(this::call, this::exchange, () -> isServiceUnknown = false, terminal, "data");
    }

    /** A gateway that has just started does not know the service's methods yet. */
    private JsonNode call(String method, JsonNode params) {
        if (isServiceUnknown) {
            throw new RpcException("method_not_found", method);
        }
        return market.as(OWNER).call(method, params);
    }

    private void put(boolean isMirror) {
        commands().put(home.resolve("in"), "", isMirror);
    }

    private Path get(Long version) {
        commands().get("", Optional.ofNullable(version), home.resolve("out"));
        return home.resolve("out");
    }

    private long storedBytes() {
        return market.call(ALICE, "get_storage", new NoParams(), StorageView.class)
                .volumeBytes();
    }

    private long run(String volumes) {
        String file = JOB + volumes;
        long jobId = market.as(OWNER)
                .call("private/grid.run_job", Map.of("request_id", volumes, "file", file), JobView.class)
                .jobId();
        market.skip(1);
        return jobId;
    }

    private List<Syncing.Details> sync() {
        List<String> features = List.of(Syncing.FILES, Syncing.VOLUMES, Batching.SHARED_VOLUMES);
        return market.agents
                .sync(new Syncing.Sync(SECRET, 0, List.of(), features))
                .details();
    }

    private String archiveOf(long jobId) {
        Poll.until("the job is in the plan", () -> sync().stream().anyMatch(job -> job.jobId() == jobId));
        return sync().stream()
                .filter(job -> job.jobId() == jobId)
                .findFirst()
                .flatMap(job -> job.volumes().getFirst().archive())
                .orElseThrow();
    }

    private String move(long jobId, Optional<String> archive) {
        return market.as(Caller.ANONYMOUS)
                .call(
                        "public/grid.agent_move_volume",
                        new Syncing.VolumeCall(SECRET, jobId, 1, "data", archive),
                        Ticket.class)
                .ticket();
    }

    private Archives agent(long jobId) {
        DataLink link = this::exchange;
        return new Archives(link.with(() -> move(jobId, Optional.empty())), () -> {}, _ -> {}, 1);
    }

    private DataLink.Answer exchange(String path, String ticket, byte[] body) {
        if (movedBytes >= restartAtBytes) {
            restartAtBytes = Long.MAX_VALUE;
            market.restart();
            isServiceUnknown = true;
        }
        if (isServiceUnknown) {
            return new DataLink.Answer(404, new byte[0]);
        }
        if (movedBytes >= breakAtBytes) {
            throw new IllegalStateException("the line is down");
        }
        byte[] sent = body == null ? new byte[0] : body;
        try {
            DataHandler.Reply reply = market.grid
                    .api
                    .data()
                    .handle(body == null ? "GET" : "PUT", path, ticket, new ByteArrayInputStream(sent));
            movedBytes += sent.length + reply.bytes();
            try (InputStream in = reply.body()) {
                return new DataLink.Answer(reply.status(), in.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
