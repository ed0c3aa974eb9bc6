package org.calx.grid.client.internal.versions;

import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.calx.grid.protocol.Pieces.Piece;

/** A list of pieces as one stream, which can also describe a range as chunks. */
final class JoinedPieces extends InputStream {
    private final Deque<Piece> unread;
    private final PieceReader reader;
    private int offsetBytes;

    JoinedPieces(List<Piece> pieces, PieceReader reader) {
        unread = new ArrayDeque<>(pieces);
        this.reader = reader;
    }

    /** Consumes a range. A piece that lies wholly inside it is not fetched. */
    List<Chunk> chunks(long bytes) {
        List<Chunk> chunks = new ArrayList<>();
        for (long leftBytes = bytes;
                leftBytes > 0;
                leftBytes -= chunks.getLast().bytes()) {
            FormatException.require(!unread.isEmpty(), "the tar archive is cut short");
            Chunk run = take(leftBytes);
            Piece content = run.bytes() == run.piece().bytes() ? run.piece() : Piece.of(reader.read(run));
            chunks.add(new Chunk(content.sha256(), run.piece(), run.offsetBytes(), run.bytes()));
        }
        return chunks;
    }

    private Chunk take(long maxBytes) {
        Piece piece = unread.getFirst();
        Chunk run = new Chunk("", piece, offsetBytes, (int) Math.min(maxBytes, piece.bytes() - offsetBytes));
        offsetBytes += run.bytes();
        if (offsetBytes == piece.bytes()) {
            unread.removeFirst();
            offsetBytes = 0;
        }
        return run;
    }

    @Override
    public int read() {
        return unread.isEmpty() ? -1 : Byte.toUnsignedInt(reader.read(take(1))[0]);
    }

    @Override
    public int read(byte[] target, int from, int maxBytes) {
        if (maxBytes == 0) {
            return 0;
        }
        if (unread.isEmpty()) {
            return -1;
        }
        byte[] content = reader.read(take(maxBytes));
        System.arraycopy(content, 0, target, from, content.length);
        return content.length;
    }
}
