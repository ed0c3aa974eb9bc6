package org.calx.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.calx.api.internal.file.StrictFiles;
import org.calx.api.internal.file.Unchecked;

/**
 * What pruning keeps because it is recent. Ages are those of the files, so a restored node keeps more for a while.
 *
 * @param cutoffMs files that were last written after this time stay; {@link Long#MAX_VALUE} for none
 */
record MinAge(Path nodeFolder, long cutoffMs) {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    static MinAge of(Path nodeFolder, Duration age) {
        return new MinAge(nodeFolder, age.isZero() ? Long.MAX_VALUE : System.currentTimeMillis() - age.toMillis());
    }

    /** When the file with this position was last written; 0 if it is missing. */
    long writtenMs(Recording recording, long position) {
        return Unchecked.get(() -> StrictFiles.attributes(nodeFolder.resolve(recording.fileAt(position)))
                .map(found -> found.lastModifiedTime().toMillis())
                .orElse(0L));
    }

    /** Where a recording's first recent file begins, if that is before a limit; else the limit. */
    long firstRecent(Recording recording, long limit) {
        long position = recording.startPosition();
        while (position < limit && writtenMs(recording, position) <= cutoffMs) {
            position = recording.segmentBase(position) + recording.segmentLength();
        }
        return Math.min(position, limit);
    }

    /**
     * The snapshots that stay: the newest, and then each UTC day's first, back to one from which the whole recent log can be replayed.
     *
     * @param snapshots newest first, as is the result
     */
    <T> List<T> kept(List<T> snapshots, int newest, ToLongFunction<T> writtenMs) {
        List<T> kept = new ArrayList<>(snapshots.subList(0, newest));
        for (int at = newest; at < snapshots.size() && writtenMs.applyAsLong(kept.getLast()) > cutoffMs; at++) {
            long day = writtenMs.applyAsLong(snapshots.get(at)) / DAY_MS;
            if (at == snapshots.size() - 1 || writtenMs.applyAsLong(snapshots.get(at + 1)) / DAY_MS != day) {
                kept.add(snapshots.get(at));
            }
        }
        return kept;
    }
}
