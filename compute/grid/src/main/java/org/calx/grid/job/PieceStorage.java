package org.calx.grid.job;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where a {@link FileStore} keeps its pieces. Thread-safe. */
interface PieceStorage {
    /** An account's uploads, a job's outputs or a volume. */
    record Space(int accountId, String name) {}

    /**
     * A stored piece.
     *
     * @param usedMs when it was last written or asked for, since 1970
     */
    record Stored(String name, long bytes, long usedMs) {}

    Set<Space> spaces();

    List<Stored> list(Space space);

    /** When a space last changed, in milliseconds since 1970. */
    long changedMs(Space space);

    /** The size of a piece; -1 if there is none. */
    long bytes(Space space, String name);

    /**
     * Notes a use of a piece.
     *
     * @throws java.nio.file.NoSuchFileException if there is none
     */
    void touch(Space space, String name) throws IOException;

    InputStream open(Space space, String name) throws IOException;

    /** The content of the piece that lists an archive's pieces, without a long wait; empty if there is none. */
    Optional<byte[]> readList(Space space, String name);

    /** A new local file for a piece that is being received. */
    Path draft(Space space) throws IOException;

    /**
     * Makes a finished draft a piece, durably.
     *
     * @return false if the piece is there already
     */
    boolean add(Space space, String name, Path draft) throws IOException;

    /** @return false if there is no such piece */
    boolean delete(Space space, String name) throws IOException;

    /** Removes what is left of a space if it has no pieces. */
    default void dropIfEmpty(Space space) throws IOException {}

    /** Forgets what is known of the pieces, which another process may have changed. */
    default void reload() {}

    /** What the operator must know if the storage fails. */
    default Optional<String> problem() {
        return Optional.empty();
    }
}
