package org.calx.contracts.wasm;

/** The integer operators. An i32 is held in a {@code long}, sign-extended. */
public enum Operator {
    EQZ(0x45, 0x50),
    EQ(0x46, 0x51),
    NE(0x47, 0x52),
    LT_S(0x48, 0x53),
    LT_U(0x49, 0x54),
    GT_S(0x4A, 0x55),
    GT_U(0x4B, 0x56),
    LE_S(0x4C, 0x57),
    LE_U(0x4D, 0x58),
    GE_S(0x4E, 0x59),
    GE_U(0x4F, 0x5A),
    CLZ(0x67, 0x79),
    CTZ(0x68, 0x7A),
    POPCNT(0x69, 0x7B),
    ADD(0x6A, 0x7C),
    SUB(0x6B, 0x7D),
    MUL(0x6C, 0x7E),
    DIV_S(0x6D, 0x7F),
    DIV_U(0x6E, 0x80),
    REM_S(0x6F, 0x81),
    REM_U(0x70, 0x82),
    AND(0x71, 0x83),
    OR(0x72, 0x84),
    XOR(0x73, 0x85),
    SHL(0x74, 0x86),
    SHR_S(0x75, 0x87),
    SHR_U(0x76, 0x88),
    ROTL(0x77, 0x89),
    ROTR(0x78, 0x8A),
    WRAP(0, 0xA7),
    EXTEND_S(0xAC, 0),
    EXTEND_U(0xAD, 0),
    EXTEND8(0xC0, 0xC2),
    EXTEND16(0xC1, 0xC3),
    EXTEND32(0, 0xC4);

    private static final Operator[] BY_CODE = new Operator[256];
    private static final long LOW = 0xFFFF_FFFFL;

    static {
        for (Operator operator : values()) {
            BY_CODE[operator.narrowCode] = operator;
            BY_CODE[operator.wideCode] = operator;
        }
        BY_CODE[0] = null;
    }

    private final int narrowCode;
    private final int wideCode;

    Operator(int narrowCode, int wideCode) {
        this.narrowCode = narrowCode;
        this.wideCode = wideCode;
    }

    /** The operator with this opcode, or null. */
    public static Operator of(int code) {
        return BY_CODE[code];
    }

    /** Its opcode for operands of type i64 or i32; 0 if there is none. */
    public int code(boolean isWide) {
        return isWide ? wideCode : narrowCode;
    }

    public boolean isUnary() {
        return this == EQZ || this == CLZ || this == CTZ || this == POPCNT || compareTo(WRAP) >= 0;
    }

    /** Whether its result is 0 or 1. */
    public boolean isTest() {
        return compareTo(GE_U) <= 0;
    }

    public boolean isDivision() {
        return compareTo(DIV_S) >= 0 && compareTo(REM_U) <= 0;
    }

    /** Whether its result is an i64, given whether its operands are. */
    public boolean returnsWide(boolean isWide) {
        return this == EXTEND_S || this == EXTEND_U || isWide && !isTest() && this != WRAP;
    }

    /**
     * Computes the result. A unary operator ignores {@code b}.
     *
     * @throws Trap on a division by zero or overflow
     */
    public long apply(boolean isWide, long a, long b) {
        int bits = isWide ? Long.SIZE : Integer.SIZE;
        long unsignedA = isWide ? a : a & LOW;
        int shift = (int) b & (bits - 1);
        long result =
                switch (this) {
                    case EQZ -> a == 0 ? 1 : 0;
                    case EQ -> a == b ? 1 : 0;
                    case NE -> a != b ? 1 : 0;
                    case LT_S -> a < b ? 1 : 0;
                    case GT_S -> a > b ? 1 : 0;
                    case LE_S -> a <= b ? 1 : 0;
                    case GE_S -> a >= b ? 1 : 0;
                    // Sign extension keeps the unsigned order.
                    case LT_U -> Long.compareUnsigned(a, b) < 0 ? 1 : 0;
                    case GT_U -> Long.compareUnsigned(a, b) > 0 ? 1 : 0;
                    case LE_U -> Long.compareUnsigned(a, b) <= 0 ? 1 : 0;
                    case GE_U -> Long.compareUnsigned(a, b) >= 0 ? 1 : 0;
                    case CLZ -> Long.numberOfLeadingZeros(unsignedA) - (Long.SIZE - bits);
                    case CTZ -> Math.min(bits, Long.numberOfTrailingZeros(a));
                    case POPCNT -> Long.bitCount(unsignedA);
                    case ADD -> a + b;
                    case SUB -> a - b;
                    case MUL -> a * b;
                    case DIV_S, DIV_U, REM_S, REM_U -> divide(isWide, a, b);
                    case AND -> a & b;
                    case OR -> a | b;
                    case XOR -> a ^ b;
                    case SHL -> a << shift;
                    case SHR_S -> a >> shift;
                    case SHR_U -> unsignedA >>> shift;
                    case ROTL -> isWide ? Long.rotateLeft(a, shift) : Integer.rotateLeft((int) a, shift);
                    case ROTR -> isWide ? Long.rotateRight(a, shift) : Integer.rotateRight((int) a, shift);
                    case WRAP, EXTEND_S, EXTEND32 -> (int) a;
                    case EXTEND_U -> unsignedA;
                    case EXTEND8 -> (byte) a;
                    case EXTEND16 -> (short) a;
                };
        return isWide || this == EXTEND_U ? result : (int) result;
    }

    private long divide(boolean isWide, long a, long b) {
        if (b == 0) {
            throw new Trap(Trap.Kind.DIVISION_BY_ZERO);
        }
        if (this == DIV_S && b == -1 && a == (isWide ? Long.MIN_VALUE : Integer.MIN_VALUE)) {
            throw new Trap(Trap.Kind.DIVISION_OVERFLOW);
        }
        long mask = isWide ? -1 : LOW;
        return switch (this) {
            case DIV_S -> a / b;
            case REM_S -> a % b;
            case DIV_U -> Long.divideUnsigned(a & mask, b & mask);
            default -> Long.remainderUnsigned(a & mask, b & mask);
        };
    }
}
