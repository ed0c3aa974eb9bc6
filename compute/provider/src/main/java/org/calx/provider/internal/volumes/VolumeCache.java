package org.calx.provider.internal.volumes;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.file.DurableFiles;
import org.calx.grid.client.DataLink;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;

/**
 * The cached pieces of one volume, for one transfer. Each volume has a folder under a random name from the venue, so no
 * account's request is ever answered from another's data. The reader verifies each piece, and a failure here is only a miss.
 */
public final class VolumeCache implements DataLink {
    private static final System.Logger LOG = System.getLogger(VolumeCache.class.getName());
    private static final String FOLDER = "volume-cache";
    private static final String USED = "used";
    private static final Pattern PIECE = Pattern.compile("pieces/([0-9a-f]{64})");
    private static final Duration KEPT = Duration.ofDays(7);
    /** All volumes together take at most this part of the room that the disk would have without them. */
    private static final int ROOM_DIVISOR = 4;

    private final Path agentFolder;
    private final Path folder;
    private final DataLink venue;
    private long leftBytes;

    /** Opens a volume's cache in front of the venue. */
    public VolumeCache(Path agentFolder, String cacheId, DataLink venue) {
        if (!cacheId.matches("[0-9a-f]{1,64}")) {
            throw new ToolException("the venue has sent a malformed cache id");
        }
        this.agentFolder = agentFolder;
        this.venue = venue;
        folder = agentFolder.resolve(FOLDER).resolve(cacheId);
        try {
            Disk.folder(folder.getParent(), "rwx------");
            Disk.write(
                    Disk.folder(folder, "rwx------").resolve(USED),
                    Long.toString(Environment.now().getEpochSecond()));
            leftBytes = leftBytes(agentFolder);
        } catch (ToolException e) {
            LOG.log(Level.WARNING, "cannot cache a volume: " + e.getMessage());
        }
    }

    @Override
    public Answer exchange(String path, String ticket, byte[] body) {
        Matcher piece = PIECE.matcher(path);
        if (!piece.matches()) {
            return venue.exchange(path, ticket, body);
        }
        Path file = folder.resolve(piece.group(1));
        if (body == null) {
            try {
                return new Answer(HttpURLConnection.HTTP_OK, Files.readAllBytes(file));
            } catch (IOException _) {
                // It is not cached.
            }
        }
        Answer answer = venue.exchange(path, ticket, body);
        if (answer.status() == HttpURLConnection.HTTP_OK) {
            add(file, body == null ? answer.body() : body);
        }
        return answer;
    }

    private synchronized void add(Path file, byte[] content) {
        try {
            for (String other : leftBytes < content.length ? ids(agentFolder) : List.<String>of()) {
                if (leftBytes < content.length && !folder.endsWith(other)) {
                    delete(agentFolder, other);
                    leftBytes = leftBytes(agentFolder);
                }
            }
            if (leftBytes >= content.length) {
                DurableFiles.writeUnsynced(file, content);
                leftBytes -= content.length;
            }
        } catch (IOException | ToolException e) {
            LOG.log(Level.DEBUG, "cannot cache " + file + ": " + e.getMessage());
        }
    }

    /** Deletes the pieces for whose names the test is true. */
    public void evict(Predicate<String> isUnwanted) {
        try {
            Disk.list(folder).stream()
                    .filter(file -> !file.endsWith(USED)
                            && isUnwanted.test(file.getFileName().toString()))
                    .forEach(Disk::delete);
        } catch (ToolException e) {
            LOG.log(Level.WARNING, "cannot tidy the cache of a volume: " + e.getMessage());
        }
    }

    /** Returns the ids of the cached volumes, the least recently used first. */
    public static List<String> ids(Path agentFolder) {
        return Disk.list(agentFolder.resolve(FOLDER)).stream()
                .map(each -> Map.entry(each.getFileName().toString(), usedS(each)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Deletes the volumes that have long been unused, and others until the rest fit. */
    public static void trim(Path agentFolder) {
        long oldestS = Environment.now().minus(KEPT).getEpochSecond();
        for (String id : ids(agentFolder)) {
            if (usedS(agentFolder.resolve(FOLDER).resolve(id)) >= oldestS && leftBytes(agentFolder) >= 0) {
                return;
            }
            delete(agentFolder, id);
        }
    }

    /** Deletes one of the {@link #ids}. */
    public static void delete(Path agentFolder, String id) {
        Path volume = agentFolder.resolve(FOLDER).resolve(id);
        Disk.list(volume).forEach(Disk::delete);
        Disk.delete(volume);
    }

    private static long usedS(Path volume) {
        return Disk.text(volume.resolve(USED))
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .orElse(0L);
    }

    private static long leftBytes(Path agentFolder) {
        long usedBytes = Disk.list(agentFolder.resolve(FOLDER)).stream()
                .flatMap(volume -> Disk.list(volume).stream())
                .mapToLong(file -> file.toFile().length())
                .sum();
        return (Disk.freeBytes(agentFolder) + usedBytes) / ROOM_DIVISOR - usedBytes;
    }
}
