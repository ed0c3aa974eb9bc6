package org.calx.venue.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.support.internal.s3.S3Folder;
import org.calx.venue.VenueFolder;
import org.calx.venue.backup.Restore;
import org.calx.venue.internal.backup.BackupSource;
import org.calx.venue.internal.backup.RestorePoint;
import org.calx.venue.internal.settings.ArchiveSettings;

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
     * What the archive has after a restored point.
     *
     * @param commands how many have been saved; empty if it has no later point
     * @param doubts why some history is not among them, a sentence each
     */
    public record Abandoned(OptionalLong commands, List<String> doubts) {}

    /**
     * Writes the history after the restored point to {@link RestorePoint#abandoned}: the rest of its timeline, and of each later one
     * that went on from that one's end. One that branched off earlier may have booked the same payments again, so it is only named.
     */
    public Abandoned saveAbandoned(VenueFolder restored, Restore.Verified point) throws IOException {
        long reachedMs = Instant.parse(point.manifest().created()).toEpochMilli();
        List<String> doubts = new ArrayList<>();
        Optional<Chain.Link> start = chosen == null ? find(reachedMs, Optional.empty()) : Optional.of(chosen);
        List<Chain.Link> ends = new ArrayList<>();
        for (String timeline : Stream.concat(
                        start.map(Chain.Link::chain).stream(), Chain.in(shelf, Chain.BASES).stream())
                .map(Chain::timeline)
                .distinct()
                .toList()) {
            find(Long.MAX_VALUE, Optional.of(timeline)).ifPresent(ends::add);
        }
        try (LaterHistory later = new LaterHistory(restored, point)) {
            for (Chain.Link end : ends) {
                // Another host's timeline that ends at about the same time is the same history.
                if (end.timeMs() > reachedMs + (end.equals(ends.getFirst()) ? 0 : FIRST_HOST_LEAD_MS)) {
                    try {
                        later.extend(folder -> Unpacking.run(shelf, end, keyFile, folder, false));
                        reachedMs = end.timeMs();
                    } catch (UserError e) {
                        doubts.add("the archive's timeline " + end.chain().timeline() + " is not compared: "
                                + e.getMessage());
                    }
                }
            }
            OptionalLong commands = later.publish();
            if (commands.isEmpty() && chosen == null && doubts.isEmpty()) {
                doubts.add("the archive has nothing after the backup");
            }
            return new Abandoned(commands, doubts);
        }
    }

    @Override
    public void close() {
        shelf.close();
    }
}
