package org.calx.maker;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The line of a recording that is at hand, and its words one after another. They are read where they lie among the file's bytes: a day has a
 * hundred million lines. Every mistake is an {@link IllegalArgumentException}.
 */
final class RecordingLine {
    private static final int FIRST_BYTES = 1 << 16;
    private static final int MOST_BYTES = 1 << 24;

    /** So many digits always fit into a long. */
    private static final int SAFE_DIGITS = 18;

    /** What Java makes of bytes that are no UTF-8. */
    private static final char UNREADABLE = 0xFFFD;

    private static final byte[] TRUE = bytes("true");

    /** Reads eight bytes at once, the first into the lowest bits. */
    private static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** Times a byte, it gives eight of that byte. */
    private static final long EACH = 0x0101010101010101L;

    private static final long EIGHT_DIGITS = 100_000_000;

    private final InputStream file;

    /** Its last eight are never filled, so that eight can be read from any place of a line. */
    private byte[] bytes = new byte[FIRST_BYTES + Long.BYTES];

    private int filled;
    private int start;
    private int end;
    private int following;
    private int at;
    private long number;

    /** Before the first line. @param file UTF-8, with or without a return before each line feed; closed by the caller */
    RecordingLine(InputStream file) {
        this.file = file;
    }

    /** A word as {@link #startsWith} takes it. */
    static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }

    /** Goes on to the next line. @return whether there is one; if not, the line at hand is empty */
    boolean next() throws IOException {
        number++;
        start = following;
        int feed = find('\n', start, filled);
        while (feed == filled) {
            int searched = feed - start;
            boolean hasMore = fill();
            feed = find('\n', searched, filled);
            if (!hasMore) {
                break;
            }
        }
        following = Math.min(feed + 1, filled);
        end = feed > start && bytes[feed - 1] == '\r' ? feed - 1 : feed;
        at = start;
        return start < filled;
    }

    /** Returns the first place of a character, or {@code to} if it does not come before. */
    private int find(char wanted, int from, int to) {
        for (int place = from; place < to; place += Long.BYTES) {
            long zeroIfWanted = (long) EIGHT.get(bytes, place) ^ EACH * wanted;
            long found = (zeroIfWanted - EACH) & ~zeroIfWanted & EACH * 0x80;
            if (found != 0) {
                return Math.min(to, place + Long.numberOfTrailingZeros(found) / Byte.SIZE);
            }
        }
        return to;
    }

    /** Moves what is left to the front and reads more. @return false at the end of the file */
    private boolean fill() throws IOException {
        filled -= start;
        System.arraycopy(bytes, start, bytes, 0, filled);
        start = 0;
        following = 0;
        if (filled == MOST_BYTES) {
            throw new IllegalArgumentException("a line has fewer than " + MOST_BYTES + " bytes");
        }
        if (filled + Long.BYTES == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * filled + Long.BYTES);
        }
        int read = file.read(bytes, filled, bytes.length - Long.BYTES - filled);
        filled += Math.max(0, read);
        return read >= 0;
    }

    /** Whether nothing follows this line in the file. Its words cannot be read afterwards. */
    boolean isLast() throws IOException {
        return following == filled && file.read() < 0;
    }

    /** From 1 on. */
    long number() {
        return number;
    }

    boolean startsWith(byte[] prefix) {
        return isAt(start, prefix);
    }

    private boolean isAt(int from, byte[] word) {
        int same = 0;
        while (same < word.length && from + same < end && bytes[from + same] == word[same]) {
            same++;
        }
        return same == word.length;
    }

    /** The whole line. */
    String text() {
        String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
        if (text.indexOf(UNREADABLE) >= 0 && bytes(text).length != end - start) {
            throw new IllegalArgumentException("a recording is text in UTF-8");
        }
        return text;
    }

    /** Whether it has another word. */
    boolean hasMore() {
        return at < end;
    }

    /** The next word. */
    String word() {
        int from = at;
        return new String(bytes, from, pass() - from, StandardCharsets.UTF_8);
    }

    /** Passes over a word. @return where it ends */
    int pass() {
        if (!hasMore()) {
            throw new IllegalArgumentException("the line ends too early");
        }
        int to = find(' ', at, end);
        at = to + 1;
        return to;
    }

    /** Which of some {@link #keys} the next word has, -1 for none. */
    int choice(long[] keys) {
        int from = at;
        long key = key(bytes, from, pass() - from);
        int choice = -1;
        // The processor cannot predict the word, so it is faster not to stop at it.
        for (int i = 0; i < keys.length; i++) {
            choice = keys[i] == key ? i : choice;
        }
        return choice;
    }

    /** Words of up to seven bytes, as {@link #choice} takes them. */
    static long[] keys(Stream<String> words) {
        return words.map(RecordingLine::bytes)
                .mapToLong(word -> key(Arrays.copyOf(word, Long.BYTES), 0, word.length))
                .toArray();
    }

    /** A word's first seven bytes and its length, in one number. */
    private static long key(byte[] text, int from, int length) {
        int bits = Byte.SIZE * Math.min(length, Long.BYTES - 1);
        return ((long) EIGHT.get(text, from) & (1L << bits) - 1) << Byte.SIZE | Math.min(length, Long.BYTES);
    }

    /** Whether the next word is {@code true}. */
    boolean flag() {
        int from = at;
        return pass() - from == TRUE.length && isAt(from, TRUE);
    }

    /** The next word as a number with all 64 bits. */
    long whole() {
        boolean isNegative = at < end && bytes[at] == '-';
        int from = isNegative ? at + 1 : at;
        int to = from;
        long value = 0;
        for (long eight = eightDigits(to); eight >= 0; eight = eightDigits(to)) {
            value = EIGHT_DIGITS * value + eight;
            to += Long.BYTES;
        }
        while (to < end && bytes[to] >= '0' && bytes[to] <= '9') {
            value = 10 * value + (bytes[to++] - '0');
        }
        // A sum that has overflowed has the wrong sign, unless it has more digits than any long.
        long signed = isNegative ? -value : value;
        boolean fits = to - from <= SAFE_DIGITS || to - from == SAFE_DIGITS + 1 && signed < 0 == isNegative;
        if (to == from || !fits || to < end && bytes[to] != ' ') {
            return Long.parseLong(word());
        }
        at = to + 1;
        return signed;
    }

    /** Returns the value of the eight digits at a place, or -1 if there are fewer. Times are most of a recording. */
    private long eightDigits(int from) {
        if (from + Long.BYTES > end) {
            return -1;
        }
        long digits = (long) EIGHT.get(bytes, from) ^ EACH * '0';
        if (((digits | digits + EACH * 6) & EACH * 0xF0) != 0) {
            return -1;
        }
        long pairs = (10 * digits + (digits >>> 8)) & 0x00FF00FF00FF00FFL;
        long fours = (100 * pairs + (pairs >>> 16)) & 0x0000FFFF0000FFFFL;
        return (10_000 * fours + (fours >>> 32)) & 0xFFFFFFFFL;
    }

    /** The next word as a number of 32 bits. */
    int id() {
        long value = whole();
        if (value != (int) value) {
            throw new IllegalArgumentException(value + " is too large here");
        }
        return (int) value;
    }
}
