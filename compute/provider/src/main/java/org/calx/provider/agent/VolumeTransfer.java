package org.calx.provider.agent;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.calx.grid.api.internal.Versioning;
import org.calx.grid.client.Archives;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.internal.versions.Chunk;
import org.calx.grid.client.internal.versions.FileEntry;
import org.calx.grid.client.internal.versions.FormatException;
import org.calx.grid.client.internal.versions.PieceReader;
import org.calx.grid.client.internal.versions.Version;
import org.calx.grid.client.internal.versions.VersionTar;
import org.calx.grid.client.internal.versions.VersionWriter;
import org.calx.grid.protocol.Pieces.Piece;
import org.calx.grid.protocol.Work;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.internal.volumes.HeldBackFiles;
import org.calx.provider.internal.volumes.PresentFiles;
import org.calx.provider.internal.volumes.VolumeCache;

/** Fetches or saves one of a job's volumes, through the provider's cache. */
final class VolumeTransfer {
    private static final String SINCE = "--since=";
    /** The packer's name for the state in which a job has found the volume. */
    private static final String ARRIVED = "arrived";

    private final Link link;
    private final Path stateFile;
    private final JobKey job;
    private final String volume;
    /** Empty if the venue stores only tar archives. */
    private final Optional<Versioning.LastSave> last;

    private final Optional<VolumeCache> cache;

    /** A state of the volume's folder, and the archive that has its files. */
    record SavedState(String name, String archive) {}

    /** Passes a volume's tar archive to a reader, and returns its result; empty if there is no archive. */
    interface Source {
        Optional<String> read(OutputArchives.Reader<String> reader) throws IOException, InterruptedException;
    }

    VolumeTransfer(Link link, Path agentFolder, JobKey job, String volume) {
        this.link = link;
        this.job = job;
        this.volume = volume;
        stateFile = stateFile(agentFolder, job, volume);
        last = link.lastSave(job, Optional.of(volume));
        cache = last.flatMap(Versioning.LastSave::cacheId).map(id -> new VolumeCache(agentFolder, id, link.data()));
    }

    /** Writes a version as a tar archive. */
    void fetch(String archive, Path file) throws IOException {
        PieceReader reader = reader(Link.downloads(session()));
        List<Piece> index = reader.index(archive);
        cacheOnly(archive, index);
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), Work.CHUNK_BYTES)) {
            if (Version.isByFile(index)) {
                new VersionTar(Version.read(archive, reader), reader, 0).transferTo(out);
            } else {
                for (Piece piece : index) {
                    out.write(reader.read(Chunk.whole(piece)));
                }
            }
        }
        noteState(ARRIVED, archive, index);
    }

    /** Returns the packer's last argument. It names the state of the volume's folder that the venue has, if that is known. */
    static String since(Link link, Path agentFolder, JobKey job, String volume) {
        Optional<String> state = Disk.load(stateFile(agentFolder, job, volume), SavedState.class)
                .filter(saved -> isAtVenue(link, job, volume, saved.archive))
                .map(SavedState::name);
        return SINCE + state.orElse("");
    }

    private static boolean isAtVenue(Link link, JobKey job, String volume, String archive) {
        try {
            return link.lastSave(job, Optional.of(volume))
                    .flatMap(Versioning.LastSave::archive)
                    .equals(Optional.of(archive));
        } catch (RpcException _) {
            // A whole archive builds on nothing.
            return false;
        }
    }

    private static Path stateFile(Path agentFolder, JobKey job, String volume) {
        return agentFolder.resolve(KeptOutputs.FOLDER).resolve(job.name() + "." + Outputs.archiveOf(volume) + ".state");
    }

    private void noteState(String name, String archive, List<Piece> index) {
        try {
            if (Version.isByFile(index)) {
                Disk.save(stateFile, new SavedState(name, archive));
            }
        } catch (ToolException _) {
            // The disk is full, and the next save packs all files.
        }
    }

    /**
     * Saves the next version, in which the held files stay as they were.
     *
     * @param state the packer's name for what it has packed; empty for a job's last save
     */
    void save(Source source, HeldBackFiles held, String state) throws IOException, InterruptedException {
        Archives archives = Link.uploads(session());
        Optional<String> saved;
        try {
            saved = last.isPresent() ? uploadByFile(source, held, archives) : uploadWhole(source, held, archives);
        } catch (FormatException beyondTheFormat) {
            saved = uploadWhole(source, held, archives);
        }
        if (saved.isPresent()) {
            List<Piece> index = reader(archives).index(saved.get());
            cacheOnly(saved.get(), index);
            link.moveVolume(job, volume, saved);
            if (!state.isEmpty()) {
                noteState(state, saved.get(), index);
            }
        }
    }

    private Optional<String> uploadByFile(Source source, HeldBackFiles held, Archives archives)
            throws IOException, InterruptedException {
        Version base = base(archives);
        return source.read(tar -> {
            List<FileEntry> kept = new ArrayList<>();
            if (PresentFiles.begin(tar)) {
                kept.addAll(PresentFiles.read(tar, base));
                held.addPresent(kept);
            }
            VersionWriter writer = new VersionWriter(archives, base).addAll(tar);
            writer.repack(kept, reader(archives));
            kept.addAll(held.keptOf(base));
            return writer.finish(kept);
        });
    }

    private Optional<String> uploadWhole(Source source, HeldBackFiles held, Archives archives)
            throws IOException, InterruptedException {
        if (!held.sinceS().isEmpty()) {
            throw new OutputArchives.BusyException("a file is being written");
        }
        return source.read(tar -> {
            if (PresentFiles.begin(tar)) {
                OutputCheckpoint.append(archives, reader(archives), PresentFiles.read(tar, base(archives)));
            }
            return archives.upload(tar);
        });
    }

    private Version base(Archives archives) throws IOException {
        Optional<String> archive = last.flatMap(Versioning.LastSave::archive);
        return archive.isPresent() ? Version.read(archive.get(), reader(archives)) : Version.EMPTY;
    }

    private DataLink.Session session() {
        DataLink data = cache.isPresent() ? cache.get() : link.data();
        return data.with(() -> link.moveVolume(job, volume, Optional.empty()));
    }

    private PieceReader reader(Archives archives) {
        return new PieceReader(name -> {
            try {
                return archives.get(name);
            } catch (RpcException e) {
                if (e.isTransient() || cache.isEmpty()) {
                    throw e;
                }
                // The cache is not synced, so a crash may have damaged its copy.
                cache.get().evict(name::equals);
                return archives.get(name);
            }
        });
    }

    private void cacheOnly(String archive, List<Piece> index) {
        Set<String> names = index.stream().map(Piece::sha256).collect(Collectors.toSet());
        cache.ifPresent(own -> own.evict(name -> !names.contains(name) && !name.equals(archive)));
    }

    /** Deletes the cached volumes that are old, or that the venue no longer has. */
    static void tidyCache(Link link, Path agentFolder) {
        VolumeCache.trim(agentFolder);
        VolumeCache.ids(agentFolder).stream()
                .gather(Gatherers.windowFixed(Versioning.MAX_CACHE_IDS))
                .forEach(ids -> {
                    Versioning.DeletedVolumes deleted = link.rpc()
                            .call(
                                    "public/grid.agent_get_deleted_volumes",
                                    new Versioning.CachedVolumes(link.secret(), ids),
                                    Versioning.DeletedVolumes.class);
                    ids.stream()
                            .filter(deleted.cacheIds()::contains)
                            .forEach(id -> VolumeCache.delete(agentFolder, id));
                });
    }
}
