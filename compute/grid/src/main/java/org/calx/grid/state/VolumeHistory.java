package org.calx.grid.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.api.internal.Versioning.VolumeVersion;

/** A volume's versions, and who is using them. It is stored in its account's document. */
@Internal
public final class VolumeHistory {
    /** The versions that are kept, oldest first. */
    public List<VolumeVersion> versions = new ArrayList<>();
    /** The versions that are no longer kept, but are still being read. */
    public List<VolumeVersion> retired = new ArrayList<>();
    /** The number of the latest save; 0 before the first. */
    public long lastNumber;
    /** How many versions are kept. */
    public int keep = 1;
    /** The version of each reading job that has started before the latest save; 0 if the volume had none. */
    public Map<Long, Long> readers = new TreeMap<>();
    /** The last download of each user. */
    public Map<Integer, Download> downloads = new TreeMap<>();
    /** Until when the pieces of a buyer's unfinished upload stay; 0 if there is none. */
    public long uploadUntilS;
    /** The user who owns the volume, or 0 for the whole account; null if its first job decides that. */
    public Integer ownerId;
    /** Whether the colleagues of {@link #ownerId} may change the volume. */
    public boolean isShared;
    /** The random name of the volume in providers' caches. */
    public String cacheId;

    /** Whether jobs write it side by side. */
    public boolean isConcurrent;
    /** The archive that each such job has got or has last saved; empty for none. Its next save is compared with that. */
    public Map<Long, String> writers = new TreeMap<>();
    /** The version on which each unfinished upload builds. */
    public Map<String, Download> uploads = new TreeMap<>();
    /** The last uploads that were saved, so that a repeat changes nothing. */
    public List<String> savedUploads = new ArrayList<>();
    /** Oldest first. */
    public List<Clash> clashes = new ArrayList<>();
    /** The archives whose pieces the last tidying has kept. */
    public List<String> keptArchives = List.of();

    /** A version that stays until a time, so that a transfer can finish. */
    public record Download(long version, long untilS) {}

    /**
     * A save that has replaced what another writer had changed.
     *
     * @param version the one before that save
     * @param loserJobId 0 unless an earlier clash shows who had written the files
     */
    public record Clash(long version, long jobId, long loserJobId, long savedS, Overlap overlap) {}

    /**
     * The files of a clash.
     *
     * @param path the first of them
     * @param pathsDigest identifies all their paths
     * @param lostDigest identifies their contents before the save
     * @param wonDigest likewise after it
     */
    public record Overlap(int files, String path, String pathsDigest, String lostDigest, String wonDigest) {}

    /** Returns all archives whose pieces must stay, the latest last. */
    public List<String> archives() {
        return Stream.concat(
                        writers.values().stream().filter(archive -> !archive.isEmpty()),
                        all().map(VolumeVersion::archive))
                .toList();
    }

    /** Keeps the latest version, which is about to lose files. As among checkpoints, it replaces the same job's earlier loss of them. */
    public void addClash(long jobId, long nowS, Overlap overlap) {
        List<Clash> earlier = clashes.stream()
                .filter(clash -> clash.overlap.pathsDigest.equals(overlap.pathsDigest))
                .toList();
        boolean isLoserKnown =
                !earlier.isEmpty() && earlier.getLast().overlap.wonDigest.equals(overlap.lostDigest);
        long loserJobId = isLoserKnown ? earlier.getLast().jobId : 0;
        clashes.removeIf(clash -> loserJobId != 0 && clash.loserJobId == loserJobId && earlier.contains(clash));
        clashes.add(new Clash(lastNumber, jobId, loserJobId, nowS, overlap));
    }

    /** Returns all versions whose pieces must stay. */
    public Stream<VolumeVersion> all() {
        return Stream.concat(retired.stream(), versions.stream());
    }

    /** Returns a kept or retired version. */
    public Optional<VolumeVersion> find(long number) {
        return all().filter(each -> each.version() == number).findFirst();
    }

    /** Returns whether a job or an upload may save changes to a version that is no longer the latest. */
    public boolean hasWriters() {
        return !writers.isEmpty() || !uploads.isEmpty();
    }

    /** Returns the latest version. */
    public Optional<VolumeVersion> latest() {
        return find(lastNumber);
    }

    /** Takes the versions, clashes and writers of a later state of this history. */
    public void adopt(VolumeHistory later) {
        versions = later.versions;
        retired = later.retired;
        lastNumber = later.lastNumber;
        keep = later.keep;
        clashes = later.clashes;
        savedUploads = later.savedUploads;
        isConcurrent |= later.isConcurrent;
        readers.putAll(later.readers);
        writers.putAll(later.writers);
    }

    /** Adds a version. It replaces an earlier save of the same job, so that checkpoints do not push out all others. */
    public void add(String archive, long bytes, long nowS, long jobId) {
        if (jobId != 0 && !versions.isEmpty() && versions.getLast().jobId() == jobId) {
            retired.add(versions.removeLast());
        }
        lastNumber++;
        versions.add(new VolumeVersion(lastNumber, archive, bytes, nowS, jobId));
    }

    /** Drops the versions beyond {@link #keep} that neither these jobs, a transfer nor a clash need. */
    public void trim(Set<Long> readingJobIds, long nowS) {
        while (versions.size() > keep) {
            retired.add(versions.removeFirst());
        }
        readers.keySet().retainAll(readingJobIds);
        downloads.values().removeIf(download -> download.untilS <= nowS);
        uploads.values().removeIf(upload -> upload.untilS <= nowS);
        Set<Long> needed = new HashSet<>(readers.values());
        Stream.concat(downloads.values().stream(), uploads.values().stream()).forEach(each -> needed.add(each.version));
        clashes.forEach(clash -> needed.add(clash.version));
        retired.removeIf(old -> !needed.contains(old.version()));
    }

    /** Drops archives whose pieces are gone. Their readers get the latest version, and all files of their writers count as new. */
    public void forget(Predicate<String> isGone) {
        versions.removeIf(each -> isGone.test(each.archive()));
        retired.removeIf(each -> isGone.test(each.archive()));
        writers.replaceAll((_, archive) -> isGone.test(archive) ? "" : archive);
        clashes.removeIf(clash -> find(clash.version).isEmpty());
        readers.values().removeIf(number -> number != 0 && find(number).isEmpty());
    }
}
