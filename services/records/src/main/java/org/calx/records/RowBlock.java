package org.calx.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Rows of longs, strings and nulls as bytes, column by column. Stored data has this form, so it never changes.
 *
 * <p>Numbers are unsigned LEB128. A block is its counts of rows and columns, and for each column a kind, a length of four bytes and the
 * cells. A long is the zigzag difference from the last one in its column. A string is 0 for null, 2 or more for an earlier one of its
 * column, or 1, the count of bytes that it shares with the last new string, and the count and the bytes of its rest.
 */
final class RowBlock {
    /** For {@link #decode}, in place of a column. */
    static final int ALL_ROWS = -1;

    private static final byte NULLS = 0;
    private static final byte LONGS = 1;

    /** Each cell begins with a byte that is 0 for null. */
    private static final byte LONGS_OR_NULLS = 2;

    private static final byte STRINGS = 3;
    private static final int NEW_STRING = 1;
    private static final int FIRST_KNOWN_STRING = 2;
    private static final int DIGIT_BITS = 7;
    private static final int DIGIT = 0x7F;
    private static final int MORE = 0x80;
    private static final int MAX_NUMBER_BYTES = 10;

    private byte[] bytes;
    private int end;

    private RowBlock(byte[] bytes) {
        this.bytes = bytes;
    }

    /** @param rows at least one, all of one length, with one type in each column */
    static byte[] encode(List<Object[]> rows) {
        Object[][] all = rows.toArray(new Object[0][]);
        RowBlock block = new RowBlock(new byte[all.length * all[0].length * 2 + MAX_NUMBER_BYTES]);
        block.write(all.length);
        block.write(all[0].length);
        for (int column = 0; column < all[0].length; column++) {
            block.writeColumn(all, column);
        }
        return Arrays.copyOf(block.bytes, block.end);
    }

    private void writeColumn(Object[][] rows, int column) {
        byte kind = kind(rows, column);
        write(kind);
        reserve(Integer.BYTES);
        int lengthAt = end;
        end += Integer.BYTES;
        if (kind == STRINGS) {
            writeStrings(rows, column);
        } else if (kind != NULLS) {
            writeLongs(rows, column, kind == LONGS_OR_NULLS);
        }
        ByteBuffer.wrap(bytes).putInt(lengthAt, end - lengthAt - Integer.BYTES);
    }

    private static byte kind(Object[][] rows, int column) {
        int nulls = 0;
        for (Object[] row : rows) {
            if (row[column] == null) {
                nulls++;
            } else if (row[column] instanceof String) {
                return STRINGS;
            }
        }
        return nulls == rows.length ? NULLS : nulls == 0 ? LONGS : LONGS_OR_NULLS;
    }

    private void writeLongs(Object[][] rows, int column, boolean hasNulls) {
        long last = 0;
        for (Object[] row : rows) {
            if (hasNulls) {
                write(row[column] == null ? 0 : 1);
            }
            if (row[column] != null) {
                long difference = (Long) row[column] - last;
                write(difference << 1 ^ difference >> Long.SIZE - 1);
                last += difference;
            }
        }
    }

    private void writeStrings(Object[][] rows, int column) {
        Map<String, Integer> codes = new HashMap<>();
        byte[] last = {};
        String previous = null;
        int code = 0;
        for (Object[] row : rows) {
            String text = (String) row[column];
            int known = codes.size();
            // Most columns repeat their last cell.
            if (!Objects.equals(text, previous)) {
                previous = text;
                code = text == null ? 0 : codes.computeIfAbsent(text, _ -> codes.size() + FIRST_KNOWN_STRING);
            }
            write(codes.size() > known ? NEW_STRING : code);
            if (codes.size() > known) {
                byte[] next = text.getBytes(UTF_8);
                int shared = Math.max(0, Arrays.mismatch(last, next));
                write(shared);
                write(next.length - shared);
                reserve(next.length - shared);
                System.arraycopy(next, shared, bytes, end, next.length - shared);
                end += next.length - shared;
                last = next;
            }
        }
    }

    private void write(long number) {
        reserve(MAX_NUMBER_BYTES);
        long rest = number;
        for (; (rest & ~DIGIT) != 0; rest >>>= DIGIT_BITS) {
            bytes[end++] = (byte) (rest | MORE);
        }
        bytes[end++] = (byte) rest;
    }

    private void reserve(int count) {
        if (end + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end + count, 2 * bytes.length));
        }
    }

    /** All rows of a block. */
    static List<Object[]> decode(byte[] bytes) {
        return decode(bytes, ALL_ROWS, null);
    }

    /** The rows that have a value in a column. The other columns are read only if there is such a row. */
    static List<Object[]> decode(byte[] bytes, int column, Object value) {
        RowBlock block = new RowBlock(bytes);
        Object[][] rows = new Object[(int) block.read()][];
        int[] starts = new int[(int) block.read()];
        for (int each = 0; each < starts.length; each++) {
            starts[each] = block.end;
            block.end += 1 + Integer.BYTES + ByteBuffer.wrap(bytes).getInt(block.end + 1);
        }
        Object[][] keys = new Object[rows.length][column == ALL_ROWS ? 0 : 1];
        if (column != ALL_ROWS) {
            block.readColumn(starts[column], keys, 0);
        }
        List<Object[]> found = new ArrayList<>();
        for (int row = 0; row < rows.length; row++) {
            if (column == ALL_ROWS || value.equals(keys[row][0])) {
                rows[row] = new Object[starts.length];
                found.add(rows[row]);
            }
        }
        for (int each = 0; each < starts.length && !found.isEmpty(); each++) {
            block.readColumn(starts[each], rows, each);
        }
        return found;
    }

    /** @param rows null for a row that is not wanted */
    private void readColumn(int start, Object[][] rows, int column) {
        end = start + 1 + Integer.BYTES;
        if (bytes[start] == STRINGS) {
            readStrings(rows, column);
        } else if (bytes[start] != NULLS) {
            readLongs(rows, column, bytes[start] == LONGS_OR_NULLS);
        }
    }

    private void readLongs(Object[][] rows, int column, boolean hasNulls) {
        Long last = 0L;
        for (Object[] row : rows) {
            if (!hasNulls || read() != 0) {
                long zigzag = read();
                if (zigzag != 0) {
                    last += zigzag >>> 1 ^ -(zigzag & 1);
                }
                if (row != null) {
                    row[column] = last;
                }
            }
        }
    }

    private void readStrings(Object[][] rows, int column) {
        List<String> known = new ArrayList<>();
        byte[] last = {};
        for (Object[] row : rows) {
            int code = (int) read();
            if (code == NEW_STRING) {
                int shared = (int) read();
                int rest = (int) read();
                last = shared + rest > last.length ? Arrays.copyOf(last, shared + rest) : last;
                System.arraycopy(bytes, end, last, shared, rest);
                end += rest;
                code = known.size() + FIRST_KNOWN_STRING;
                known.add(new String(last, 0, shared + rest, UTF_8));
            }
            if (row != null && code != 0) {
                row[column] = known.get(code - FIRST_KNOWN_STRING);
            }
        }
    }

    private long read() {
        long number = 0;
        for (int shift = 0; ; shift += DIGIT_BITS) {
            byte digit = bytes[end++];
            number |= (long) (digit & DIGIT) << shift;
            if (digit >= 0) {
                return number;
            }
        }
    }
}
