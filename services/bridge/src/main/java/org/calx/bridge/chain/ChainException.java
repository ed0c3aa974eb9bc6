package org.calx.bridge.chain;

/** A node gave no usable answer, or too few nodes gave the same one. Asking again later may succeed. */
public final class ChainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean rejected;

    /** @param rejected whether a node answered with an error */
    public ChainException(String message, boolean rejected) {
        super(message);
        this.rejected = rejected;
    }

    /** Whether a node answered with an error, such as a revert or a limit, and is otherwise working. */
    public boolean isRejected() {
        return rejected;
    }
}
