package org.calx.operations;

/** Why an operator's order was not carried out: one line that says what is wrong and what would be right. */
public final class OperatorError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What kind of obstacle it was. */
    public enum Kind {
        /** The exchange has refused it, or does not answer. */
        FAILED,
        /** Something that was named does not exist. */
        UNKNOWN,
        /** Something is missing in what was ordered. */
        INCOMPLETE
    }

    private final Kind kind;

    public OperatorError(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** What kind of obstacle it was. */
    public Kind kind() {
        return kind;
    }
}
