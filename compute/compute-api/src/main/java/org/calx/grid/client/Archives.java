package org.calx.grid.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.Pieces;
import org.calx.grid.protocol.Pieces.Piece;

/** Moves tar archives as {@link Pieces}, two in memory at a time. Each transfer goes on where an earlier one stopped. */
public final class Archives {
    private static final int BLOCK = 512;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_DIGITS = 11;
    private static final int MAX_TRIES = 300;

    /** A file of this size has pieces of its own, so that a change elsewhere does not upload it again. */
    private static final long OWN_PIECES_BYTES = 4 << 20;

    private final DataLink.Session session;
    private final Runnable pause;
    private final LongConsumer progress;
    private final int maxTries;
    private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
    private final List<Piece> pieces = new ArrayList<>();
    private CompletableFuture<Void> sending = CompletableFuture.completedFuture(null);

    /** For one transfer. @param pause waits before a request is repeated @param progress takes the size of each piece that had to be moved */
    public Archives(DataLink.Session session, Runnable pause, LongConsumer progress) {
        this(session, pause, progress, MAX_TRIES);
    }

    /**
     * For a caller that retries the whole transfer itself.
     *
     * @param maxTries how often a request is made while the venue is unavailable, at least 1
     */
    public Archives(DataLink.Session session, Runnable pause, LongConsumer progress, int maxTries) {
        this.maxTries = maxTries;
        this.session = session;
        this.pause = pause;
        this.progress = progress;
    }

    /** Uploads the pieces that the venue lacks. @return the archive's id */
    public String upload(InputStream tar) throws IOException {
        for (byte[] header = tar.readNBytes(BLOCK); header.length > 0; header = tar.readNBytes(BLOCK)) {
            append(header, header.length);
            long bytes = contentBytes(header);
            cutIf(bytes >= OWN_PIECES_BYTES);
            byte[] block = new byte[(int) Math.min(bytes, 1 << 16)];
            long left = bytes;
            while (left > 0) {
                int count = tar.readNBytes(block, 0, (int) Math.min(left, block.length));
                append(block, count);
                left = count == 0 ? 0 : left - count;
            }
            cutIf(bytes >= OWN_PIECES_BYTES);
        }
        cutIf(true);
        return finish(Pieces.index(pieces));
    }

    /** Uploads an index, waits until all pieces have arrived, and returns the archive's id. */
    public String finish(byte[] index) {
        Piece named = put(index);
        awaitSent();
        return named.sha256();
    }

    /** With its padding. A size that cannot be read costs only a well-placed cut. */
    private static long contentBytes(byte[] header) {
        String octal =
                header.length < BLOCK ? "" : new String(header, SIZE_OFFSET, SIZE_DIGITS, StandardCharsets.US_ASCII);
        return octal.matches("[0-7]+") ? Math.ceilDiv(Long.parseLong(octal, 8), BLOCK) * BLOCK : 0;
    }

    /** Adds at most a piece's worth of bytes to the archive that {@link #upload} then completes. */
    public void append(byte[] bytes) {
        append(bytes, bytes.length);
    }

    /** Adds a piece that the venue has to the archive that {@link #upload} then completes. */
    public void append(Piece stored) {
        cutIf(true);
        pieces.add(stored);
    }

    private void append(byte[] bytes, int count) {
        cutIf(piece.size() + count > Pieces.MAX_BYTES);
        piece.write(bytes, 0, count);
    }

    private void cutIf(boolean isDue) {
        if (isDue && piece.size() > 0) {
            pieces.add(put(piece.toByteArray()));
            piece.reset();
        }
    }

    /** Starts to upload a piece that the venue lacks. The caller prepares the next one meanwhile. */
    public Piece put(byte[] content) {
        Piece named = Piece.of(content);
        awaitSent();
        sending = CompletableFuture.runAsync(
                () -> send(named, content),
                Environment.executor(Thread.ofPlatform().daemon()::start));
        return named;
    }

    private void awaitSent() {
        try {
            sending.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcException(RpcException.NO_ANSWER, "the upload was interrupted");
        }
    }

    private void send(Piece named, byte[] content) {
        try {
            exchange("has/" + named.sha256(), null);
        } catch (RpcException e) {
            if (!"not_found".equals(e.error())) {
                throw e;
            }
            exchange("pieces/" + named.sha256(), content);
            progress.accept(content.length);
        }
    }

    /** Completes a file that holds the start of an archive, or nothing. */
    public void download(String archive, Path file) throws IOException {
        List<Piece> all = Pieces.parse(get(archive))
                .orElseThrow(() -> new RpcException("rejected", "the archive's index is damaged"));
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            long offset = 0;
            for (Piece each : all) {
                if (out.length() < offset + each.bytes()) {
                    out.seek(offset);
                    out.write(get(each.sha256()));
                    progress.accept(each.bytes());
                }
                offset += each.bytes();
            }
        }
    }

    /** Downloads a piece, and verifies it. */
    public byte[] get(String sha256) {
        byte[] content = exchange("pieces/" + sha256, null);
        if (!Piece.of(content).sha256().equals(sha256)) {
            throw new RpcException("rejected", "a piece of the archive is damaged");
        }
        return content;
    }

    private byte[] exchange(String path, byte[] body) {
        for (int tries = 1; ; tries++) {
            try {
                return session.exchange(path, body);
            } catch (RpcException e) {
                if (!e.isTransient()
                        || tries >= maxTries
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                pause.run();
            }
        }
    }
}
