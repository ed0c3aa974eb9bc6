package org.calx.gateway.session;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** The text of a message that may come in parts; a character may be split between two of them. */
final class IncomingText {
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final StringBuilder text = new StringBuilder();
    private byte[] split = {};

    /** Adds a part. @throws CharacterCodingException if the bytes are not UTF-8 */
    void add(byte[] part, boolean isLast) throws CharacterCodingException {
        ByteBuffer bytes = ByteBuffer.allocate(split.length + part.length)
                .put(split)
                .put(part)
                .flip();
        CharBuffer characters = CharBuffer.allocate(bytes.remaining());
        CoderResult result = decoder.decode(bytes, characters, isLast);
        if (result.isError()) {
            result.throwException();
        }
        text.append(characters.flip());
        split = new byte[bytes.remaining()];
        bytes.get(split);
    }

    /** Characters so far. */
    int length() {
        return text.length();
    }

    /** The whole message; the next part begins another one. */
    String take() {
        String whole = text.toString();
        text.setLength(0);
        decoder.reset();
        return whole;
    }
}
