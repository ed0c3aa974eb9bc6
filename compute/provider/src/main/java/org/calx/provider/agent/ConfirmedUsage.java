package org.calx.provider.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.provider.Disk;

/** Keeps the usage that the venue has confirmed, since a venue that is restored from a backup needs it again. */
final class ConfirmedUsage {
    private static final long KEPT_S = Duration.ofDays(14).toSeconds();
    private static final int MAX_ENTRIES = 20_000;

    /**
     * Adjoining intervals of one lease and node.
     *
     * @param sequence of the last report that had a part of them
     * @param stamp the lease's; 0 if it is unknown
     */
    record Entry(long sequence, int stamp, Interval interval) {}

    record Saved(List<Entry> entries) {}

    private record Place(long leaseId, String node) {
        Place(Interval interval) {
            this(interval.leaseId(), interval.node());
        }
    }

    private final Path file;
    private final List<Entry> entries;

    ConfirmedUsage(Path agentFolder) {
        file = agentFolder.resolve("confirmed-usage.json");
        entries =
                new ArrayList<>(Disk.load(file, Saved.class).map(Saved::entries).orElse(List.of()));
    }

    void add(Usage.Report report, Map<Long, Integer> stamps) {
        if (report.intervals().isEmpty()) {
            return;
        }
        Map<Place, Integer> newest = new HashMap<>();
        for (int at = 0; at < entries.size(); at++) {
            newest.put(new Place(entries.get(at).interval), at);
        }
        for (Interval next : report.intervals()) {
            int stamp = stamps.getOrDefault(next.leaseId(), 0);
            Integer at = newest.get(new Place(next));
            Optional<Interval> joined = Optional.ofNullable(at)
                    .map(entries::get)
                    .filter(last -> last.stamp == stamp)
                    .flatMap(last -> Meter.join(last.interval, next));
            if (joined.isPresent()) {
                entries.set(at, new Entry(report.sequence(), stamp, joined.get()));
            } else {
                newest.put(new Place(next), entries.size());
                entries.add(new Entry(report.sequence(), stamp, next));
            }
        }
        // Sequences are times in milliseconds. By this order a correction outlives the interval that it lowers.
        entries.sort(Comparator.comparingLong(Entry::sequence));
        entries.removeIf(entry -> TimeUnit.MILLISECONDS.toSeconds(report.sequence() - entry.sequence) > KEPT_S);
        entries.subList(0, Math.max(0, entries.size() - MAX_ENTRIES)).clear();
        Disk.save(file, new Saved(entries));
    }

    /** Removes what the venue has lost, and returns it in its order, except for leases whose numbers now mean others. */
    List<Interval> takeLost(Stamping.ClusterStamps venue) {
        List<Interval> lost = entries.stream()
                .filter(entry -> entry.sequence > venue.reportSequence())
                .filter(entry -> venue.leases().stream()
                        .noneMatch(lease -> lease.id() == entry.interval.leaseId() && lease.stamp() != entry.stamp))
                .map(Entry::interval)
                .toList();
        entries.removeIf(entry -> entry.sequence > venue.reportSequence());
        return lost;
    }
}
