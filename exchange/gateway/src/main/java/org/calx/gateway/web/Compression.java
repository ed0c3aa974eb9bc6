package org.calx.gateway.web;

import io.helidon.http.Headers;
import io.helidon.http.encoding.ContentDecoder;
import io.helidon.http.encoding.ContentEncoder;
import io.helidon.http.encoding.ContentEncodingContext;
import io.helidon.http.encoding.ContentEncodingContextConfig;

/**
 * Compresses answers with {@link Gzip} for clients that accept it. The web server's own context has one encoder for all
 * answers; this one has one for each, because whether one is compressed depends on its length.
 */
public final class Compression implements ContentEncodingContext {
    private final Gzip gzip = new Gzip();
    private final ContentEncodingContext choice = ContentEncodingContext.builder()
            .contentEncodingsDiscoverServices(false)
            .addContentEncoding(gzip)
            .build();

    @Override
    public ContentEncoder encoder(Headers headers) {
        return choice.encoder(headers) == ContentEncoder.NO_OP ? ContentEncoder.NO_OP : gzip.encoder();
    }

    @Override
    public ContentEncoder encoder(String id) {
        return choice.encoder(id) == ContentEncoder.NO_OP ? ContentEncoder.NO_OP : gzip.encoder();
    }

    @Override
    public ContentDecoder decoder(String id) {
        return choice.decoder(id);
    }

    @Override
    public boolean contentEncodingEnabled() {
        return choice.contentEncodingEnabled();
    }

    @Override
    public boolean contentDecodingEnabled() {
        return choice.contentDecodingEnabled();
    }

    @Override
    public boolean contentEncodingSupported(String id) {
        return choice.contentEncodingSupported(id);
    }

    @Override
    public boolean contentDecodingSupported(String id) {
        return choice.contentDecodingSupported(id);
    }

    @Override
    public ContentEncodingContextConfig prototype() {
        return choice.prototype();
    }
}
