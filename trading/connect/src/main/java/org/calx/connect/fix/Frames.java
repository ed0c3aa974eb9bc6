package org.calx.connect.fix;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Cuts a stream of bytes into FIX messages. */
public final class Frames {
    private static final byte END = 1;
    private static final int TRAILER_BYTES = 7;

    private Frames() {}

    /** Reads {@code 8=…|9=LENGTH|…10=SUM|}. @return null at the end; empty for a message that was damaged, which the session asks for again */
    public static String read(DataInputStream in, int maxBytes) throws IOException {
        StringBuilder text = new StringBuilder();
        if (!field(in, text, "8=")) {
            return null;
        }
        int start = text.length();
        field(in, text, "9=");
        String length = text.substring(start + 2, text.length() - 1);
        if (!length.matches("[0-9]{1,8}") || Integer.parseInt(length) > maxBytes) {
            throw new IOException("a message of " + length + " bytes");
        }
        byte[] rest = new byte[Integer.parseInt(length) + TRAILER_BYTES];
        in.readFully(rest);
        text.append(new String(rest, StandardCharsets.ISO_8859_1));
        int sum = 0;
        for (int i = 0; i < text.length() - TRAILER_BYTES; i++) {
            sum += text.charAt(i);
        }
        return text.toString().endsWith("10=%03d%c".formatted(sum & 0xff, END)) ? text.toString() : "";
    }

    /** @return false at the end */
    private static boolean field(DataInputStream in, StringBuilder text, String begins) throws IOException {
        int start = text.length();
        for (int next = in.read(); next >= 0; next = in.read()) {
            text.append((char) next);
            int at = text.length() - start - 1;
            if (at < begins.length() ? next != begins.charAt(at) : at > 20) {
                throw new IOException("what answers does not speak FIX");
            }
            if (next == END) {
                return true;
            }
        }
        if (text.isEmpty()) {
            return false;
        }
        throw new IOException("the connection was closed in the middle of a message");
    }
}
