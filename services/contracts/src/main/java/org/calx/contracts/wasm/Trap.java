package org.calx.contracts.wasm;

/** Ends a run without a result. */
public final class Trap extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What the module did. */
    public enum Kind {
        UNREACHABLE,
        DIVISION_BY_ZERO,
        DIVISION_OVERFLOW,
        MEMORY_OUT_OF_BOUNDS,
        CALL_DEPTH,
        OUT_OF_FUEL
    }

    private final Kind kind;

    Trap(Kind kind) {
        super(kind.name(), null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
