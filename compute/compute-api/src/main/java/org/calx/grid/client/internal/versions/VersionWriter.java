package org.calx.grid.client.internal.versions;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.grid.client.Archives;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;

/**
 * Uploads a version, without the contents that the one before it has. Small files are packed into shared pieces. The same
 * input gives the same pieces, so a repeat skips those that have arrived.
 */
public final class VersionWriter {
    /** A file of this size has pieces of its own. */
    private static final int LARGE_BYTES = 1 << 20;
    /** Each save adds a small piece. Above this many, their files are packed together again. */
    private static final int MAX_SMALL_PIECES = 64;

    private final Archives archives;
    private final Map<String, Chunk> stored = new HashMap<>();
    private final Map<String, FileEntry> entries = new TreeMap<>();
    /** The digests of each added file's chunks, whose pieces are known only once they are full. */
    private final Map<String, List<String>> digests = new HashMap<>();

    private final Manifest.Size size = new Manifest.Size();
    private final ByteArrayOutputStream pack = new ByteArrayOutputStream();
    private final Map<Piece, Integer> packOffsets = new HashMap<>();

    /** Starts a version without files, which may reuse the contents of {@code base}. */
    public VersionWriter(Archives archives, Version base) {
        this.archives = archives;
        Map<Piece, Set<Chunk>> used = new LinkedHashMap<>();
        Set<Piece> smallPieces = new HashSet<>();
        for (FileEntry entry : base.entries().values()) {
            for (Chunk chunk : entry.chunks()) {
                used.computeIfAbsent(chunk.piece(), _ -> new HashSet<>()).add(chunk);
                if (entry.chunks().size() == 1 && chunk.piece().bytes() < LARGE_BYTES) {
                    smallPieces.add(chunk.piece());
                }
            }
        }
        if (smallPieces.size() > MAX_SMALL_PIECES) {
            used.keySet().removeAll(smallPieces);
        }
        used.forEach((piece, chunks) -> {
            // A piece that is mostly unused is given up, so that deleted files leave the quota.
            if (2 * chunks.stream().mapToLong(Chunk::bytes).sum() >= piece.bytes()) {
                chunks.forEach(chunk -> stored.putIfAbsent(chunk.sha256(), chunk));
            }
        });
    }

    /** Adds all entries of a tar archive. */
    public VersionWriter addAll(InputStream tar) throws IOException {
        TarReader headers = new TarReader(tar);
        for (FileEntry entry = headers.next(); entry != null; entry = headers.next()) {
            add(entry, tar, headers.contentBytes());
        }
        return this;
    }

    /** Adds an entry, and reads its content of this size. */
    public void add(FileEntry entry, InputStream content, long bytes) throws IOException {
        size.add(entry);
        List<String> own = new ArrayList<>(1);
        for (long leftBytes = bytes; leftBytes > 0; leftBytes -= Pieces.MAX_BYTES) {
            byte[] chunk = new byte[(int) Math.min(leftBytes, Pieces.MAX_BYTES)];
            if (content.readNBytes(chunk, 0, chunk.length) < chunk.length) {
                throw new EOFException(FileEntry.decode(entry.path()) + " changed while it was read");
            }
            own.add(store(chunk, bytes >= LARGE_BYTES));
        }
        entries.put(entry.path(), entry);
        digests.put(entry.path(), own);
    }

    /** Adds again some small files of the base that stay and whose pieces are given up. Each save does a bounded part of that work. */
    public void repack(List<FileEntry> kept, PieceReader reader) throws IOException {
        Map<Piece, List<FileEntry>> byPiece = kept.stream()
                .filter(entry -> entry.chunks().size() == 1 && !entries.containsKey(entry.path()))
                .filter(entry -> !stored.containsKey(entry.chunks().getFirst().sha256()))
                .collect(Collectors.groupingBy(
                        entry -> entry.chunks().getFirst().piece(), LinkedHashMap::new, Collectors.toList()));
        long leftBytes = Pieces.MAX_BYTES;
        for (Map.Entry<Piece, List<FileEntry>> piece : byPiece.entrySet()) {
            leftBytes -= piece.getKey().bytes();
            if (leftBytes < 0) {
                return;
            }
            for (FileEntry entry : piece.getValue()) {
                add(entry, new ByteArrayInputStream(reader.read(entry.chunks().getFirst())), entry.bytes());
            }
        }
    }

    private String store(byte[] chunk, boolean isOwnPiece) {
        Piece named = Piece.of(chunk);
        if (stored.containsKey(named.sha256()) || packOffsets.containsKey(named)) {
            return named.sha256();
        }
        if (isOwnPiece) {
            stored.put(named.sha256(), Chunk.whole(archives.put(chunk)));
        } else {
            if (pack.size() + chunk.length > Pieces.MAX_BYTES) {
                flush();
            }
            packOffsets.put(named, pack.size());
            pack.writeBytes(chunk);
        }
        return named.sha256();
    }

    private void flush() {
        if (pack.size() > 0) {
            Piece piece = archives.put(pack.toByteArray());
            packOffsets.forEach((chunk, offset) ->
                    stored.put(chunk.sha256(), new Chunk(chunk.sha256(), piece, offset, chunk.bytes())));
            packOffsets.clear();
            pack.reset();
        }
    }

    /**
     * Uploads the manifest and the index.
     *
     * @param kept entries of the base that stay, unless their paths were added
     * @return the version's archive id
     */
    public String finish(Collection<FileEntry> kept) throws IOException {
        flush();
        entries.replaceAll((path, entry) ->
                entry.withChunks(digests.get(path).stream().map(stored::get).toList()));
        entries.replaceAll((_, entry) -> entry.resolve(entries));
        kept.forEach(entry -> entries.putIfAbsent(entry.path(), entry));
        return archives.finish(new Version(entries).write(archives::put));
    }
}
