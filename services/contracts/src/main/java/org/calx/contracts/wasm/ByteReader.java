package org.calx.contracts.wasm;

import java.util.Arrays;
import org.calx.contracts.wasm.ModuleRejectedException.Reason;

/** Reads the binary format's integers and types from a range of a module. */
final class ByteReader {
    static final int I32 = 0x7F;
    static final int I64 = 0x7E;

    private final byte[] bytes;
    private final int end;
    private int position;

    ByteReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.end = end;
        position = start;
    }

    boolean hasMore() {
        return position < end;
    }

    ModuleRejectedException reject(Reason reason, String detail) {
        return new ModuleRejectedException(reason, detail + " (at byte " + position + ")");
    }

    int next() {
        if (position >= end) {
            throw reject(Reason.MALFORMED, "the module is truncated or damaged: it or one of its sections ends early");
        }
        return bytes[position++] & 0xFF;
    }

    /** An unsigned 32-bit LEB128 number. */
    long unsigned() {
        long value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            int next = next();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80 && value >>> 32 == 0) {
                return value;
            }
            if (next < 0x80) {
                break;
            }
        }
        throw reject(Reason.MALFORMED, "a number has more than 32 bits");
    }

    /** A signed LEB128 number of 32 or 64 bits. */
    long signed(int bits) {
        long value = 0;
        for (int shift = 0; shift < bits; shift += 7) {
            int next = next();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                int used = Math.min(shift + 7, bits);
                int excess = next << 25 >> 25 >> (used - shift - 1);
                if (excess != 0 && excess != -1) {
                    break;
                }
                return value << (Long.SIZE - used) >> (Long.SIZE - used);
            }
        }
        throw reject(Reason.MALFORMED, "a constant has more than " + bits + " bits");
    }

    /** A declared count, which is checked before anything is allocated for it. */
    int count(int max, Reason reason, String what) {
        long count = unsigned();
        if (count > max) {
            throw reject(reason, count + " " + what + "; the limit is " + max);
        }
        return (int) count;
    }

    /** An index into a table of this size. */
    int index(int size, String what) {
        long index = unsigned();
        if (index >= size) {
            throw reject(Reason.INVALID_TYPES, "there is no " + what + " " + index);
        }
        return (int) index;
    }

    /** The bytes that follow their length, as a reader of their own. */
    ByteReader slice() {
        long length = unsigned();
        if (length > end - position) {
            throw reject(
                    Reason.MALFORMED,
                    "the module is truncated or damaged: " + length + " bytes are declared and " + (end - position)
                            + " follow");
        }
        int start = position;
        position += (int) length;
        return new ByteReader(bytes, start, position);
    }

    byte[] rest() {
        int start = position;
        position = end;
        return Arrays.copyOfRange(bytes, start, end);
    }

    int valueType() {
        return valueType(next());
    }

    int valueType(int code) {
        if (code == 0x7D || code == 0x7C) {
            throw reject(Reason.FLOATING_POINT, "a floating-point type is used; compute in whole micros");
        }
        if (code != I32 && code != I64) {
            throw reject(Reason.UNSUPPORTED_FEATURE, "only the types i32 and i64 are allowed");
        }
        return code;
    }
}
