package org.calx.venue.internal.archive;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.calx.api.internal.file.DurableFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.StoppedNode;
import org.calx.service.PrivateFiles;
import org.calx.support.internal.s3.S3Folder;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.Restore;
import org.calx.venue.backup.Scratch;
import org.calx.venue.internal.ArchiveSettings;
import org.calx.venue.internal.BackupSource;
import org.calx.venue.internal.RestorePoint;
import org.calx.venue.site.LostCommands;

/** Finds a point of an archive, and offers it as a backup. It changes nothing in the archive. */
public final class ArchiveReader implements AutoCloseable {
    /** The first host alone has the founding operator's key, so another's point must be this much later to be preferred. */
    private static final long FIRST_HOST_LEAD_MS = 2_500;

    private final Shelf shelf;
    private final Path keyFile;
    private Chain.Link chosen;

    ArchiveReader(Shelf shelf, Path keyFile) {
        this.shelf = shelf;
        this.keyFile = keyFile;
    }

    /** Whether a command's argument names an archive, and not a backup file. */
    public static boolean isArchive(String place) {
        return place.startsWith("s3:") || Files.isDirectory(Path.of(place, Chain.BASES));
    }

    /**
     * Opens a folder, or a bucket with the variables of AWS's own tools.
     *
     * @param role {@code instance} or {@code pod}, in place of keys
     */
    public static ArchiveReader open(String place, Optional<String> role, Path keyFile) throws IOException {
        if (!place.startsWith("s3:")) {
            return new ArchiveReader(new Shelf.Folder(Path.of(place)), keyFile);
        }
        if (!S3Folder.isAddress(place)) {
            throw new UserError(ExitCode.USAGE, place + " is not an address such as s3://bucket/folder");
        }
        ConfigFile keys = ConfigFile.empty().with("archive.url", place).with("archive.role", role.orElse(null));
        return new ArchiveReader(new Shelf.Bucket(new S3Folder(keys, ArchiveSettings.KEY).open()), keyFile);
    }

    /** Opens the archive that {@code venue.conf} names. */
    public static ArchiveReader open(ArchiveSettings settings, Path keyFile) throws IOException {
        return new ArchiveReader(Shelf.of(settings), keyFile);
    }

    /**
     * The last point at or before a time.
     *
     * @param time empty for the archive's end
     * @param timeline empty for the one that the venue was on at that time
     * @throws UserError if there is none
     */
    public BackupSource at(Optional<Instant> time, Optional<String> timeline) throws IOException {
        Optional<Chain.Link> found = find(time.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE), timeline);
        if (found.isEmpty()) {
            List<String> lines = timelines();
            throw new UserError(
                    ExitCode.NOT_FOUND,
                    lines.isEmpty()
                            ? "there is no archive at that place; give the url or folder of the section archive"
                            : "the archive has no such point; it has " + String.join("; ", lines));
        }
        chosen = found.get();
        return new BackupSource(Path.of("timeline " + chosen.chain().timeline()), Optional.of(keyFile))
                .withContent(folder -> Unpacking.run(shelf, found.get(), keyFile, folder, true));
    }

    Optional<Chain.Link> find(long timeMs, Optional<String> timeline) throws IOException {
        List<Chain> chains = Chain.in(shelf, Chain.BASES);
        // A replaced venue that runs on by mistake must not win by starting a chain.
        List<String> byAge = chains.stream().map(Chain::timeline).distinct().toList();
        Map<Integer, Chain.Link> byHost = new TreeMap<>();
        for (String each : timeline.map(List::of).orElse(byAge.reversed())) {
            List<Chain> own = chains.reversed().stream()
                    .filter(chain -> chain.timeline().equals(each)
                            && chain.startMs() <= timeMs
                            && !byHost.containsKey(chain.host()))
                    .toList();
            // A chain goes on while the next one's base is written.
            for (Chain chain : own.subList(0, Math.min(2, own.size()))) {
                Optional.ofNullable(chain.links(shelf).floorEntry(timeMs))
                        .ifPresent(link -> byHost.merge(
                                chain.host(),
                                link.getValue(),
                                (one, other) -> one.timeMs() >= other.timeMs() ? one : other));
            }
        }
        return byHost.values().stream()
                .max(Comparator.comparingLong(
                        link -> link.timeMs() + (link.chain().host() == 0 ? FIRST_HOST_LEAD_MS : 0)));
    }

    /** A line for each timeline with the times that it covers, oldest first. */
    public List<String> timelines() throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        for (Chain chain : Chain.in(shelf, Chain.BASES)) {
            Long firstMs = lines.containsKey(chain.timeline())
                    ? null
                    : chain.links(shelf).ceilingKey(0L);
            if (firstMs != null) {
                long lastMs = find(Long.MAX_VALUE, Optional.of(chain.timeline()))
                        .map(Chain.Link::timeMs)
                        .orElse(firstMs);
                lines.put(
                        chain.timeline(),
                        "timeline %s from %s to %s"
                                .formatted(
                                        chain.timeline(), Instant.ofEpochMilli(firstMs), Instant.ofEpochMilli(lastMs)));
            }
        }
        return List.copyOf(lines.values());
    }

    /**
     * Writes what the restored timeline has after the restored point to {@link RestorePoint#abandoned}.
     *
     * @return the number of commands; empty if the archive has no later point
     * @throws UserError if its log is pruned beyond that point, or is another history
     */
    public OptionalLong saveAbandoned(VenueFolder restored, Restore.Verified point) throws IOException {
        long pointMs = Instant.parse(point.manifest().created()).toEpochMilli();
        Optional<Chain.Link> start = chosen == null ? find(pointMs, Optional.empty()) : Optional.of(chosen);
        Optional<Chain.Link> end =
                find(Long.MAX_VALUE, start.map(link -> link.chain().timeline()));
        if (end.isEmpty() || end.get().timeMs() <= pointMs) {
            return OptionalLong.empty();
        }
        long[] count = {0};
        try (Scratch scratch = Scratch.in(restored.run())) {
            Unpacking.run(shelf, end.get(), keyFile, scratch.path(), false);
            Path tail = PrivateFiles.createFolder(scratch.path().resolve("tail"));
            try (StoppedNode node = StoppedNode.open(scratch.path().resolve(Point.NODE));
                    PrintWriter out = new PrintWriter(Files.newBufferedWriter(tail.resolve("commands.jsonl")))) {
                if (!Restore.digestsAt(node, point.manifest().event())
                        .contains(point.manifest().digest())) {
                    throw new UserError(ExitCode.CONFLICT, "the archive has another history than the backup");
                }
                node.commandsAfter(point.lastEvent(), LostCommands.filter(Long.MAX_VALUE, lost -> {
                    out.println(lost.json());
                    count[0]++;
                }));
                if (out.checkError()) {
                    throw new IOException(tail + " cannot be written");
                }
            }
            DurableFiles.move(
                    Files.createDirectories(scratch.path().resolve(Point.STORES)), tail.resolve(Point.STORES));
            DurableFiles.publish(tail, RestorePoint.abandoned(restored));
        }
        return OptionalLong.of(count[0]);
    }

    @Override
    public void close() {
        shelf.close();
    }
}
