package org.calx.provider.agent;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.client.Archives;
import org.calx.grid.client.internal.versions.Chunk;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.PieceReader;
import org.calx.grid.client.internal.versions.TarHeaders;
import org.calx.grid.client.internal.versions.Version;
import org.calx.provider.engine.JobKey;
import org.calx.provider.internal.volumes.HeldBackFiles;

/** Saves a running job's outputs at the venue. They are a plain tar archive, which every client can download. */
final class OutputCheckpoint {
    private final Link link;
    private final JobKey job;
    /** The last archive in which files were held back, and its paths. They spare a download if none of them stays. */
    private Optional<String> knownArchive = Optional.empty();

    private Set<String> knownPaths = Set.of();

    OutputCheckpoint(Link link, JobKey job) {
        this.link = link;
        this.job = job;
    }

    /** Uploads an archive, together with the last saved state of the held files. */
    void save(InputStream tar, HeldBackFiles held) throws IOException {
        Archives archives = link.archives(job, true);
        if (held.sinceS().isEmpty()) {
            link.saveCheckpoint(job, Optional.of(archives.upload(tar)), Optional.empty());
            return;
        }
        Optional<String> last = link.lastSave(job, Optional.empty())
                .orElseThrow(() -> new OutputArchives.BusyException("a file is being written"))
                .archive();
        boolean isCovered = last.isEmpty()
                || last.equals(knownArchive) && held.packedPaths().containsAll(knownPaths);
        PieceReader reader = new PieceReader(archives::get);
        List<FileEntry> kept = held.keptOf(isCovered ? Version.EMPTY : Version.read(last.get(), reader));
        append(archives, reader, kept);
        knownArchive = Optional.of(archives.upload(tar));
        knownPaths = new HashSet<>(held.packedPaths());
        kept.forEach(entry -> knownPaths.add(entry.path()));
        link.saveCheckpoint(job, knownArchive, Optional.empty());
    }

    /** Begins a tar archive with entries that the venue has. */
    static void append(Archives archives, PieceReader reader, List<FileEntry> kept) {
        for (FileEntry entry : kept) {
            archives.append(TarHeaders.of(entry, entry.bytes()));
            for (Chunk chunk : entry.chunks()) {
                if (chunk.bytes() == chunk.piece().bytes()) {
                    archives.append(chunk.piece());
                } else {
                    archives.append(reader.read(chunk));
                }
            }
            archives.append(TarHeaders.padding(entry.bytes()));
        }
    }
}
