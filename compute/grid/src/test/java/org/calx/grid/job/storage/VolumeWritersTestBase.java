package org.calx.grid.job.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.grid.Market;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.Tasks.VolumeName;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.api.internal.Versioning;
import org.calx.grid.api.internal.Versioning.VolumeDetails;
import org.calx.grid.cli.Terminal;
import org.calx.grid.cli.VolumeCommands;
import org.calx.grid.client.Archives;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.TarHeaders;
import org.calx.grid.client.internal.versions.Version;
import org.calx.grid.client.internal.versions.VersionWriter;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Digests;
import org.calx.model.ApiKey;
import org.calx.service.method.Caller;
import org.calx.service.method.DataHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Alice and her jobs write one volume. The agents send whole folders, as released ones do: by file for even jobs, and as plain tar for odd ones. */
abstract class VolumeWritersTestBase {
    private static final String SECRET = Digests.hex("cluster-1");
    static final Caller OWNER = Caller.account(ALICE, "key");
    static final String JOB = "resources: {model: H100, gpus: 1, hours: 1}\ncommand: train\nvolumes: {data: data}\n";

    @TempDir
    Path folder;

    @TempDir
    Path home;

    final ByteArrayOutputStream out = new ByteArrayOutputStream();
    Market market;
    Runnable duringUpload = () -> {};
    private int requests;

    @BeforeEach
    void open() throws IOException {
        market = new Market(folder, "", true);
        market.venue.done(market.venue.operator.registerApiKey(new ApiKey("key", ALICE, ApiKey.TRADE)));
        market.cluster(SELLER, 2, "2.00", 0);
        sync();
        market.work();
    }

    @AfterEach
    void close() {
        market.close();
    }

    void share(boolean isShared) {
        commands().show(Optional.empty(), Optional.empty(), Optional.of(isShared));
    }

    VolumeDetails details() {
        return market.call(ALICE, "get_volume", new VolumeName("data"), VolumeDetails.class);
    }

    VolumeCommands commands() {
        Terminal terminal =
                new Terminal(new PrintStream(out), new PrintStream(out), InputStream.nullInputStream(), false, true);
        return new VolumeCommands(market.as(OWNER), this::exchange, () -> {}, terminal, "data");
    }

    void put(String path, String text) {
        try {
            commands().put(Files.writeString(Files.createTempFile(home, "put", null), text), path, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Map<String, String> get(Long version) throws IOException {
        Path copy = Files.createTempDirectory(home, "get");
        commands().get("", Optional.ofNullable(version), copy);
        Map<String, String> texts = new HashMap<>();
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(copy.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }

    long run() {
        requests++;
        long jobId = market.call(ALICE, "run_batch", Map.of("request_id", "run" + requests, "file", JOB), JobView.class)
                .jobId();
        market.skip(1);
        return jobId;
    }

    List<Syncing.Details> sync() {
        List<String> features = List.of(Syncing.FILES, Syncing.VOLUMES, Batching.SHARED_VOLUMES, Versioning.FEATURE);
        return market.agents
                .sync(new Syncing.Sync(SECRET, 0, List.of(), features))
                .details();
    }

    void save(long jobId, Map<String, String> files) {
        move(jobId, Optional.of(upload(jobId, files)));
    }

    String upload(long jobId, Map<String, String> files) {
        return upload(() -> move(jobId, Optional.empty()), files, jobId % 2 == 0);
    }

    String upload(Supplier<String> tickets, Map<String, String> files, boolean isByFile) {
        DataLink link = this::exchange;
        Archives archives = new Archives(link.with(tickets), () -> {}, _ -> {}, 1);
        try {
            return isByFile
                    ? new VersionWriter(archives, Version.EMPTY)
                            .addAll(tar(files))
                            .finish(List.of())
                    : archives.upload(tar(files));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream tar(Map<String, String> files) {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        files.forEach((path, text) -> {
            tar.writeBytes(
                    TarHeaders.of(new FileEntry(path, FileEntry.FILE, 0b110_100_100, 0, "", List.of()), text.length()));
            tar.writeBytes(text.getBytes(UTF_8));
            tar.writeBytes(TarHeaders.padding(text.length()));
        });
        tar.writeBytes(new byte[2 * TarHeaders.BLOCK_BYTES]);
        return new ByteArrayInputStream(tar.toByteArray());
    }

    String move(long jobId, Optional<String> archive) {
        return market.as(Caller.ANONYMOUS)
                .call(
                        "public/grid.agent_move_volume",
                        new Syncing.VolumeCall(SECRET, jobId, 1, "data", archive),
                        Ticket.class)
                .ticket();
    }

    private DataLink.Answer exchange(String path, String ticket, byte[] body) {
        try {
            DataHandler.Reply reply = market.grid
                    .api
                    .data()
                    .handle(
                            body == null ? "GET" : "PUT",
                            path,
                            ticket,
                            new ByteArrayInputStream(body == null ? new byte[0] : body));
            if (body != null) {
                Runnable other = duringUpload;
                duringUpload = () -> {};
                other.run();
            }
            try (InputStream in = reply.body()) {
                return new DataLink.Answer(reply.status(), in.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
