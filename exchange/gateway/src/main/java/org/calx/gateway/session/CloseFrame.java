package org.calx.gateway.session;

import io.helidon.websocket.WsCloseCodes;
import io.helidon.websocket.WsCloseException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads a client's close frame by RFC 6455, sections 5.5.1 and 7.4. */
final class CloseFrame {
    private static final int MAX_REGISTERED_CODE = 1014;
    private static final int MIN_APPLICATION_CODE = 3000;
    private static final int MAX_APPLICATION_CODE = 4999;

    private CloseFrame() {}

    /**
     * Returns the status code; an empty payload is a normal close.
     *
     * @throws WsCloseException if the code is cut short, or is one that no endpoint may send
     * @throws CharacterCodingException if the reason is not UTF-8
     */
    static int codeOf(byte[] payload) throws CharacterCodingException {
        if (payload.length == 0) {
            return WsCloseCodes.NORMAL_CLOSE;
        }
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        if (payload.length < Short.BYTES || !isAllowed(bytes.getShort(0))) {
            throw new WsCloseException("invalid close code", WsCloseCodes.PROTOCOL_ERROR);
        }
        int code = bytes.getShort();
        StandardCharsets.UTF_8.newDecoder().decode(bytes);
        return code;
    }

    private static boolean isAllowed(int code) {
        return code >= WsCloseCodes.NORMAL_CLOSE && code <= WsCloseCodes.CANNOT_ACCEPT
                || code >= WsCloseCodes.NOT_CONSISTENT && code <= MAX_REGISTERED_CODE
                || code >= MIN_APPLICATION_CODE && code <= MAX_APPLICATION_CODE;
    }
}
