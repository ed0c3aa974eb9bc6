package org.calx.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.calx.api.internal.hash.Hashes;

/** A statement as a gzip file. A busy account's text is too long to be in the heap at once. */
record StoredStatement(byte[] gzip) {
    /** The longest string that a gateway reads in a service's answer. */
    static final int MAX_WHOLE_CHARS = 100_000_000;

    /**
     * Whole lines of the text.
     *
     * @param nextOffset the byte at which the rest begins; empty if there is none
     */
    record Part(String text, Optional<Long> nextOffset) {}

    /** The text; empty if it is longer than {@link #MAX_WHOLE_CHARS}. */
    Optional<String> whole() {
        try (Reader counted = new InputStreamReader(open(), UTF_8);
                InputStream text = open()) {
            return counted.skip(MAX_WHOLE_CHARS + 1L) > MAX_WHOLE_CHARS
                    ? Optional.empty()
                    : Optional.of(new String(text.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** At most so many bytes, which must be more than a line has; empty if no line begins at the offset. */
    Optional<Part> part(long offset, int maxBytes) {
        try (InputStream text = open()) {
            if (offset > 0 && (text.skip(offset - 1) != offset - 1 || text.read() != '\n')) {
                return Optional.empty();
            }
            byte[] bytes = text.readNBytes(maxBytes);
            boolean hasMore = text.read() >= 0;
            int end = bytes.length;
            while (hasMore && end > 1 && bytes[end - 1] != '\n') {
                end--;
            }
            return Optional.of(
                    new Part(new String(bytes, 0, end, UTF_8), hasMore ? Optional.of(offset + end) : Optional.empty()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The SHA-256 of the text, in hexadecimal. */
    String sha256() {
        try (InputStream text = open()) {
            return Hashes.sha256Hex(text::transferTo);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private InputStream open() throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(gzip));
    }
}
