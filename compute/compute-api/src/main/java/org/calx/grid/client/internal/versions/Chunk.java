package org.calx.grid.client.internal.versions;

import org.calx.grid.protocol.Pieces.Piece;

/**
 * A run of a file's content, and where it is stored.
 *
 * @param sha256 the digest of this run alone
 * @param piece the piece that holds it, often with other files
 */
public record Chunk(String sha256, Piece piece, int offsetBytes, int bytes) {
    /** Rejects a run that is not inside its piece. */
    public Chunk {
        FormatException.require(
                offsetBytes >= 0 && bytes > 0 && bytes <= piece.bytes() - offsetBytes, "a chunk is outside its piece");
    }

    /** Returns the chunk that is all of a piece. */
    public static Chunk whole(Piece piece) {
        return new Chunk(piece.sha256(), piece, 0, piece.bytes());
    }
}
