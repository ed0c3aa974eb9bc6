package org.calx.fix.message;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The outer form of a FIX message: BeginString, BodyLength and CheckSum. Messages are Latin-1 strings. */
public final class Frames {
    public static final char SOH = '\u0001';
    /** The longest body that a client may send. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private static final int MAX_PREFIX_FIELD_BYTES = 16;
    private static final int TRAILER_BYTES = "10=000".length() + 1;
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Frames() {}

    /**
     * Reads one message.
     *
     * @return null if the stream ends first
     * @throws ProtocolException if the bytes are not a message; the stream cannot be read any further
     */
    public static String read(InputStream in) throws IOException {
        try {
            String begin = field(in, "8=");
            String length = field(in, "9=");
            if (length.isEmpty()
                    || !length.chars().allMatch(c -> c >= '0' && c <= '9')
                    || Long.parseLong(length) > MAX_BODY_BYTES) {
                throw new ProtocolException("BodyLength (9) must be a number up to " + MAX_BODY_BYTES);
            }
            int restBytes = Integer.parseInt(length) + TRAILER_BYTES;
            String rest = new String(in.readNBytes(restBytes), StandardCharsets.ISO_8859_1);
            if (rest.length() < restBytes) {
                return null;
            }
            String message = "8=" + begin + SOH + "9=" + length + SOH + rest;
            int trailerStart = message.length() - TRAILER_BYTES;
            if (!message.startsWith(SOH + "10=", trailerStart - 1)) {
                throw new ProtocolException("BodyLength (9) is wrong");
            }
            if (!message.endsWith(trailer(message, trailerStart))) {
                throw new ProtocolException("CheckSum (10) is wrong");
            }
            return message;
        } catch (EOFException _) {
            return null;
        }
    }

    private static String field(InputStream in, String prefix) throws IOException {
        StringBuilder field = new StringBuilder();
        while (true) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            if (field.length() < prefix.length()
                    ? next != prefix.charAt(field.length())
                    : field.length() > MAX_PREFIX_FIELD_BYTES) {
                throw new ProtocolException("a message must start with BeginString (8) and BodyLength (9)");
            }
            if (next == SOH) {
                return field.substring(prefix.length());
            }
            field.append((char) next);
        }
    }

    /** The message with this body, which runs from MsgType to the delimiter before CheckSum. */
    public static String frame(String beginString, String body) {
        String message = "8=" + beginString + SOH + "9=" + body.length() + SOH + body;
        return message + trailer(message, message.length());
    }

    /** The inverse of {@link #frame}. */
    public static String body(String message) {
        return message.substring(message.indexOf(SOH, message.indexOf(SOH) + 1) + 1, message.length() - TRAILER_BYTES);
    }

    private static String trailer(String message, int length) {
        int sum = 0;
        for (int i = 0; i < length; i++) {
            sum += message.charAt(i);
        }
        return "10=" + Integer.toString(1000 + sum % 256).substring(1) + SOH;
    }

    /** The first value of a tag, found without parsing; empty if there is none. For header fields. */
    public static String value(String message, int tag) {
        String prefix = SOH + Integer.toString(tag) + '=';
        int start = message.indexOf(prefix);
        return start < 0 ? "" : message.substring(start + prefix.length(), message.indexOf(SOH, start + 1));
    }

    /** A UTCTimestamp with milliseconds. */
    public static String timestamp(Instant time) {
        return TIMESTAMP.format(time);
    }
}
