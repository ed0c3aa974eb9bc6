package org.calx.contracts.wasm;

/** Why a module is not admitted. */
public final class ModuleRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The rule that a module breaks. */
    public enum Reason {
        TOO_LARGE,
        MALFORMED,
        INVALID_TYPES,
        IMPORT,
        FLOATING_POINT,
        UNSUPPORTED_FEATURE,
        START_FUNCTION,
        MEMORY,
        TOO_MANY_LOCALS,
        TOO_MANY_DEFINITIONS,
        STACK_TOO_DEEP,
        ENTRY_POINT
    }

    private final Reason reason;

    ModuleRejectedException(Reason reason, String detail) {
        super(detail, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
