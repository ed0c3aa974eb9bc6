package org.calx.protocols.detect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names a connection's protocol from its first bytes. */
final class Sniffer {
    static final String TLS = "tls";

    private static final Map<String, Pattern> STARTS = Map.of(
            "fix",
            Pattern.compile("8=FIX"),
            "grpc",
            Pattern.compile("PRI \\* HTTP/2\\.0"),
            "http",
            Pattern.compile("(GET|POST|PUT|DELETE|HEAD|OPTIONS|PATCH) "),
            // CONNECT, its length in one to four bytes, and the protocol's name.
            "mqtt",
            Pattern.compile("\\x10[\\x80-\\xff]{0,3}[\\x00-\\x7f]\\x00\\x04MQTT"),
            TLS,
            Pattern.compile("\\x16\\x03"));

    /** @param consumed the bytes that were read to decide */
    record Result(String protocol, byte[] consumed) {}

    private Sniffer() {}

    /** Reads byte by byte, at most 14, so the result does not depend on how they were split. @throws ProtocolException if none fits */
    static Result sniff(InputStream in) throws IOException {
        StringBuilder start = new StringBuilder();
        for (boolean isPossible = true; isPossible; ) {
            int next = in.read();
            if (next < 0) {
                break;
            }
            start.append((char) next);
            isPossible = false;
            for (Map.Entry<String, Pattern> protocol : STARTS.entrySet()) {
                Matcher matcher = protocol.getValue().matcher(start);
                if (matcher.matches()) {
                    return new Result(protocol.getKey(), start.toString().getBytes(ISO_8859_1));
                }
                isPossible |= matcher.hitEnd();
            }
        }
        throw new ProtocolException("the connection speaks no known protocol");
    }
}
