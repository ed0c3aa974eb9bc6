package org.calx.grid.client.internal.versions;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;

/** Fetches pieces. It remembers the last one, since consecutive small files share a piece. */
public final class PieceReader {
    private final Function<String, byte[]> source;
    private Piece lastPiece;
    private byte[] lastContent;

    /** Takes a function that returns a piece's verified content by its SHA-256. */
    public PieceReader(Function<String, byte[]> source) {
        this.source = source;
    }

    /** Returns the pieces that an archive's index lists. */
    public List<Piece> index(String archive) {
        return Pieces.parse(source.apply(archive))
                .orElseThrow(() -> new FormatException("the archive's index is damaged"));
    }

    /** Returns a chunk's content. */
    public byte[] read(Chunk chunk) {
        if (!chunk.piece().equals(lastPiece)) {
            byte[] content = source.apply(chunk.piece().sha256());
            FormatException.require(content.length == chunk.piece().bytes(), "a piece has the wrong size");
            lastContent = content;
            lastPiece = chunk.piece();
        }
        return Arrays.copyOfRange(lastContent, chunk.offsetBytes(), chunk.offsetBytes() + chunk.bytes());
    }
}
