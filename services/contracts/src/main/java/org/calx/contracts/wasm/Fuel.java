package org.calx.contracts.wasm;

/** What work costs. An instruction costs 1, and more where its time depends on a size that the module chooses. */
public final class Fuel {
    private static final int CALL = 4;
    private static final int SLOTS_PER_UNIT = 8;
    private static final int BYTES_PER_UNIT = 32;

    private Fuel() {}

    /** The extra cost of entering a function, whose frame must be cleared. */
    public static int ofCall(Function callee) {
        return CALL + (callee.wideLocals().length + callee.maxStack()) / SLOTS_PER_UNIT;
    }

    /** The extra cost of copying or filling memory. */
    public static int ofBytes(long length) {
        return (int) (length / BYTES_PER_UNIT);
    }
}
