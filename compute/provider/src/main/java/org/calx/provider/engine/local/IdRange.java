package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;

/**
 * The host's user and group ids behind those of a container. Each lease and each lasting disk has its own.
 *
 * @param userId stands for the user that a job runs as, whichever that is in its image, so all jobs own the working folder
 * @param firstId stands for 0, and so on, for all other users
 */
record IdRange(int userId, int firstId) {
    /** Ids below this exist in a container. 65535 is reserved. */
    static final int IDS = 65_535;

    /** Above the leases' users, and below 2^31, which some programs read as negative. */
    private static final int LOWEST_ID = 1_992_000_000;

    private static final int RANGES = 2_300;

    /** A line of {@code /proc/PID/uid_map}. */
    record Extent(int inside, int host, int count) {
        String text(String separator) {
            return inside + separator + host + separator + count;
        }
    }

    /**
     * The first id of a lease's or disk's range, which is allocated once.
     *
     * @param parents the folders of all leases and of all disks
     */
    static int claim(Path owner, List<Path> parents) {
        return Disk.load(owner.resolve("ids.json"), Integer.class).orElseGet(() -> {
            Set<Integer> taken = parents.stream()
                    .flatMap(parent -> Disk.list(parent).stream())
                    .filter(other -> other.toFile().isDirectory())
                    .flatMap(other -> Disk.load(other.resolve("ids.json"), Integer.class).stream())
                    .collect(Collectors.toSet());
            // The start differs by folder, which keeps several agents on one machine apart.
            int start = Math.floorMod(owner.hashCode(), RANGES);
            int firstId = IntStream.range(start, start + RANGES)
                    .map(index -> LOWEST_ID + index % RANGES * (IDS + 1))
                    .filter(id -> !taken.contains(id))
                    .findFirst()
                    .orElseThrow(() -> new ToolException("the node has " + RANGES + " leases and disks already"));
            Disk.save(owner.resolve("ids.json"), firstId);
            return firstId;
        });
    }

    /** @param user the job's user or group in its image */
    List<Extent> extents(int user) {
        return Stream.of(
                        new Extent(0, firstId, Math.min(user, IDS)),
                        new Extent(user, userId, 1),
                        new Extent(user + 1, firstId + Math.min(user, IDS) + 1, IDS - user - 1))
                .filter(extent -> extent.count() > 0)
                .toList();
    }

    /** @param user the job's user or group in its image */
    int host(int inside, int user) {
        return inside == user ? userId : firstId + inside;
    }
}
