package org.calx.bridge.chain;

/** A node gave no usable answer, or too few nodes gave the same one. Asking again later may succeed. */
public final class ChainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean rejected;
    private final String customerMessage;

    /** @param rejected whether a node answered with an error */
    public ChainException(String message, boolean rejected) {
        super(message);
        this.rejected = rejected;
        customerMessage = message;
    }

    /** A failure whose cause only operators may read, because it names the files of keys and PINs. */
    ChainException(String customerMessage, Exception cause) {
        super(customerMessage + ": " + cause.getMessage());
        this.customerMessage = customerMessage;
        rejected = false;
    }

    /** Returns the message without what it says of the venue's keys. */
    public String customerMessage() {
        return customerMessage;
    }

    /** Whether a node answered with an error, such as a revert or a limit, and is otherwise working. */
    public boolean isRejected() {
        return rejected;
    }
}
