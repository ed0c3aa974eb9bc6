package org.calx.gateway.web;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.WritableHeaders;
import io.helidon.http.encoding.ContentDecoder;
import io.helidon.http.encoding.ContentEncoder;
import io.helidon.http.encoding.ContentEncoding;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.calx.api.internal.file.Unchecked;

/** Answers compressed, but for those of fewer than {@value #LEAST_BYTES} bytes, which gain nothing; requests as they are. */
final class Gzip implements ContentEncoding {
    /** What caches must know of an answer that some clients get compressed. */
    static final Header VARY = HeaderValues.create(HeaderNames.VARY, "Accept-Encoding");

    static final int LEAST_BYTES = 1_400;

    private static final String NAME = "gzip";
    private static final String WEAK = "W/";

    @Override
    public Set<String> ids() {
        return Set.of(NAME);
    }

    @Override
    public boolean supportsEncoding() {
        return true;
    }

    @Override
    public boolean supportsDecoding() {
        return false;
    }

    @Override
    public ContentDecoder decoder() {
        return ContentDecoder.NO_OP;
    }

    @Override
    public ContentEncoder encoder() {
        return new Encoder();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String type() {
        return NAME;
    }

    private static OutputStream compressed(OutputStream out) {
        return Unchecked.get(() -> new Quick(out));
    }

    /** Packs a little less in a third of the time, for which other clients wait. */
    private static final class Quick extends GZIPOutputStream {
        Quick(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    /**
     * One answer. The server writes an answer that it has whole at once and asks for the headers afterwards; of one that it
     * streams it asks for the headers first, and that one is compressed unless it says {@code no-transform}.
     */
    private static final class Encoder implements ContentEncoder {
        private boolean isStreamed;
        private boolean isSmall;
        private boolean isExempt;

        @Override
        public OutputStream apply(OutputStream out) {
            if (isExempt) {
                return out;
            }
            return isStreamed
                    ? compressed(out)
                    : new FilterOutputStream(out) {
                        @Override
                        public void write(byte[] bytes, int offset, int length) throws IOException {
                            isSmall = length < LEAST_BYTES;
                            if (isSmall) {
                                out.write(bytes, offset, length);
                            } else {
                                try (OutputStream packed = compressed(out)) {
                                    packed.write(bytes, offset, length);
                                }
                            }
                        }
                    };
        }

        @Override
        public void headers(WritableHeaders<?> headers) {
            isStreamed = true;
            isExempt = headers.contains(HeaderNames.CACHE_CONTROL)
                    && headers.get(HeaderNames.CACHE_CONTROL).get().contains("no-transform");
            if (isSmall || isExempt) {
                return;
            }
            headers.set(HeaderValues.create(HeaderNames.CONTENT_ENCODING, NAME));
            headers.set(VARY);
            headers.remove(HeaderNames.CONTENT_LENGTH);
            if (headers.contains(HeaderNames.ETAG)) {
                String tag = headers.get(HeaderNames.ETAG).get();
                headers.set(HeaderNames.ETAG, tag.startsWith(WEAK) ? tag : WEAK + tag);
            }
        }
    }
}
