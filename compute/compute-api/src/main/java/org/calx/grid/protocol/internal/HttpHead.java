package org.calx.grid.protocol.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** The first line and the headers of an HTTP/1.1 message. It rejects what two parsers could read differently (RFC 9112). */
public final class HttpHead {
    /** The max length of a head. */
    public static final int MAX_BYTES = 32 << 10;

    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final int DELETE = 0x7f;

    private final List<Header> headers = new ArrayList<>();
    private String firstLine;

    private record Header(String name, String value) {}

    /** A head without headers. */
    public HttpHead(String firstLine) {
        this.firstLine = firstLine;
    }

    /**
     * Reads up to the body, byte by byte, so the stream should be buffered.
     *
     * @throws ProtocolException if it is malformed or too long
     * @throws EOFException if the stream ends first
     */
    public static HttpHead read(InputStream in) throws IOException {
        String first = readLine(in, MAX_BYTES);
        HttpHead head = new HttpHead(first.isEmpty() ? readLine(in, MAX_BYTES) : first);
        int freeBytes = MAX_BYTES - head.firstLine.length();
        for (String line = readLine(in, freeBytes); !line.isEmpty(); line = readLine(in, freeBytes)) {
            freeBytes -= line.length() + 2;
            int colon = line.indexOf(':');
            if (colon < 0 || !NAME.matcher(line).region(0, colon).matches()) {
                throw new ProtocolException("a header's name is malformed");
            }
            head.add(line.substring(0, colon), line.substring(colon + 1).trim());
        }
        return head;
    }

    /**
     * Reads a line, and returns it without its end.
     *
     * @throws ProtocolException if it is too long or has a control character
     */
    public static String readLine(InputStream in, int maxBytes) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended within a line");
            }
            if (next == '\r' && in.read() == '\n') {
                break;
            }
            if (next < ' ' && next != '\t' || next == DELETE) {
                throw new ProtocolException("a line has a control character");
            }
            if (line.length() >= maxBytes) {
                throw new ProtocolException("the headers are longer than " + MAX_BYTES + " bytes");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    /** The request line or the status line. */
    public String firstLine() {
        return firstLine;
    }

    /** Replaces the request line or the status line. */
    public void setFirstLine(String line) {
        firstLine = line;
    }

    /** The values of all headers of this name, in their order. */
    public List<String> all(String name) {
        List<String> values = new ArrayList<>();
        for (Header header : headers) {
            if (header.name.equalsIgnoreCase(name)) {
                values.add(header.value);
            }
        }
        return values;
    }

    /** The value of the first header of this name. */
    public Optional<String> first(String name) {
        List<String> values = all(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** The comma-separated words of all headers of this name, in lower case. */
    public List<String> words(String name) {
        List<String> words = new ArrayList<>();
        for (String value : all(name)) {
            for (String word : value.split(",", -1)) {
                words.add(word.trim().toLowerCase(Locale.ROOT));
            }
        }
        return words;
    }

    /** Adds a header, whose value must have no control characters. */
    public HttpHead add(String name, String value) {
        headers.add(new Header(name, value));
        return this;
    }

    /**
     * Changes each header's value.
     *
     * @param change takes the name in lower case and the value, and returns null to remove the header
     */
    public void rewrite(BiFunction<String, String, String> change) {
        headers.replaceAll(
                header -> new Header(header.name, change.apply(header.name.toLowerCase(Locale.ROOT), header.value)));
        headers.removeIf(header -> header.value == null);
    }

    /** As it is sent, with the empty line at its end. */
    public byte[] bytes() {
        StringBuilder text = new StringBuilder(firstLine).append("\r\n");
        for (Header header : headers) {
            text.append(header.name).append(": ").append(header.value).append("\r\n");
        }
        return text.append("\r\n").toString().getBytes(ISO_8859_1);
    }
}
