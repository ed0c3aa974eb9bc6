package org.calx.acceptance.simulator.venue.machines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.client.Archives;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.PieceReader;
import org.calx.grid.client.internal.versions.TarHeaders;
import org.calx.grid.client.internal.versions.TarReader;
import org.calx.grid.client.internal.versions.Version;
import org.calx.grid.client.internal.versions.VersionWriter;
import tools.jackson.databind.JsonNode;

/** Customers who upload to their volume. A simulated volume has a file for each line, which is also its content. */
final class VolumeUsers {
    private static final int MODE = 0b110_100_100;

    private VolumeUsers() {}

    static void put(Scene scene, Turn turn) {
        String name = "'name': '" + JobUsers.VOLUME + "'";
        String line = Program.of(turn, "upload", 0, 0).mark();
        long startS = scene.nowS();
        JsonNode opened = turn.call(GRID + "open_volume", name + ", 'use': 'put'");
        turn.world().venue().run(() -> upload(turn, opened, line)).ifPresent(archive -> {
            turn.call(
                    GRID + "save_volume",
                    name + ", 'base_version': %s, 'archive': '%s'",
                    opened.get("version"),
                    archive);
            scene.files.onUploaded(turn.customer(), line, startS);
            turn.call(GRID + "set_volume", name + ", 'keep': %s", turn.pick(List.of(1, 3)));
        });
    }

    private static Optional<String> upload(Turn turn, JsonNode opened, String line) {
        Archives archives = new Archives(
                turn.customer().api().with(() -> opened.get("ticket").asString()), () -> {}, _ -> {}, 1);
        try {
            Version base = opened.hasNonNull("archive")
                    ? Version.read(opened.get("archive").asString(), new PieceReader(archives::get))
                    : Version.EMPTY;
            return Optional.of(new VersionWriter(archives, base)
                    .addAll(new ByteArrayInputStream(tar(List.of(line)).getBytes(UTF_8)))
                    .finish(base.entries().values()));
        } catch (RpcException venueIsAwayOrFull) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the tar archive of a volume with these lines. It is ASCII. */
    static String tar(List<String> lines) {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        for (String line : lines) {
            tar.writeBytes(TarHeaders.of(new FileEntry(line, FileEntry.FILE, MODE, 0, "", List.of()), line.length()));
            tar.writeBytes(line.getBytes(UTF_8));
            tar.writeBytes(TarHeaders.padding(line.length()));
        }
        tar.writeBytes(new byte[2 * TarHeaders.BLOCK_BYTES]);
        return tar.toString(UTF_8);
    }

    /** Returns the contents of the files in a volume's archive; none if it does not exist. */
    static List<String> lines(Path archive) {
        List<String> lines = new ArrayList<>();
        try (InputStream tar = Files.newInputStream(archive)) {
            TarReader headers = new TarReader(tar);
            while (headers.next() != null) {
                lines.add(new String(tar.readNBytes((int) headers.contentBytes()), UTF_8));
            }
        } catch (NoSuchFileException _) {
            // The volume is new.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }
}
