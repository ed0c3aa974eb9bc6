package org.calx.contracts.wasm;

/** The WebAssembly opcodes that are not {@link Operator operators}, and what the memory instructions access. */
public final class Opcode {
    public static final int UNREACHABLE = 0x00;
    public static final int NOP = 0x01;
    public static final int BLOCK = 0x02;
    public static final int LOOP = 0x03;
    public static final int IF = 0x04;
    public static final int ELSE = 0x05;
    public static final int END = 0x0B;
    public static final int BR = 0x0C;
    public static final int BR_IF = 0x0D;
    public static final int BR_TABLE = 0x0E;
    public static final int RETURN = 0x0F;
    public static final int CALL = 0x10;
    public static final int DROP = 0x1A;
    public static final int SELECT = 0x1B;
    public static final int LOCAL_GET = 0x20;
    public static final int LOCAL_SET = 0x21;
    public static final int LOCAL_TEE = 0x22;
    public static final int GLOBAL_GET = 0x23;
    public static final int GLOBAL_SET = 0x24;
    public static final int MEMORY_GROW = 0x40;
    public static final int I32_CONST = 0x41;
    public static final int I64_CONST = 0x42;

    /** Stands for every load after decoding. */
    public static final int LOAD = 0x28;

    /** Stands for every store after decoding. */
    public static final int STORE = 0x36;

    /** Stands for every {@link Operator} after decoding. */
    public static final int OPERATOR = 0x45;

    /** This and the next have two bytes in a module, and a free number after decoding. */
    public static final int MEMORY_COPY = 0x46;

    public static final int MEMORY_FILL = 0x47;

    static final int MEMORY_SIZE = 0x3F;
    static final int PREFIX = 0xFC;

    private Opcode() {}

    static boolean isFloatingPoint(int code) {
        return code == 0x2A
                || code == 0x2B
                || code == 0x38
                || code == 0x39
                || code == 0x43
                || code == 0x44
                || code >= 0x5B && code <= 0x66
                || code >= 0x8B && code <= 0xBF && Operator.of(code) == null;
    }

    /** Bytes that a load or store accesses. */
    static int accessBytes(int code) {
        return switch (code) {
            case 0x29, 0x37 -> 8;
            case 0x28, 0x34, 0x35, 0x36, 0x3E -> 4;
            case 0x2E, 0x2F, 0x32, 0x33, 0x3B, 0x3D -> 2;
            default -> 1;
        };
    }

    /** Whether a load or store has a value of type i64. */
    static boolean accessesWide(int code) {
        return code == 0x29 || code == 0x37 || code >= 0x30 && code <= 0x35 || code >= 0x3C;
    }

    /** Whether a load extends the sign. A full i32 does, because it is held sign-extended. */
    static boolean loadsSigned(int code) {
        return code % 2 == 0;
    }
}
