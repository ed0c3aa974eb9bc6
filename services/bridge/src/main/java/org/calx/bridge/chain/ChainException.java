package org.calx.bridge.chain;

import java.util.regex.Pattern;

/** A node gave no usable answer, or too few nodes gave the same one. Asking again later may succeed. */
public final class ChainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** How geth, reth, Erigon, Besu, Nethermind and anvil say that they hold this transaction, or another with its nonce. */
    private static final Pattern HELD = Pattern.compile(
            "(?i)already ?known|known transaction|already imported|replacement.{0,20}(underpriced|not ?allowed)|could not replace");

    private static final Pattern NO_ETHER = Pattern.compile("(?i)funds|balance|exceeds allowance");

    private final boolean rejected;
    private final String customerMessage;
    private final Kind kind;

    private enum Kind {
        ALREADY_HELD,
        LACKS_ETHER,
        UNUSABLE_TOKEN,
        OTHER
    }

    /** @param rejected whether a node answered with an error */
    public ChainException(String message, boolean rejected) {
        this(message, rejected, classify(message));
    }

    private ChainException(String message, boolean rejected, Kind kind) {
        super(message);
        this.rejected = rejected;
        this.kind = kind;
        customerMessage = message;
    }

    /** A failure whose cause only operators may read, because it names the files of keys and PINs. */
    ChainException(String customerMessage, Exception cause) {
        super(customerMessage + ": " + cause.getMessage());
        this.customerMessage = customerMessage;
        rejected = false;
        kind = Kind.OTHER;
    }

    /** Nodes share one error code for all rejected transactions, so their words are read here, and nowhere else. */
    private static Kind classify(String message) {
        if (HELD.matcher(message).find()) {
            return Kind.ALREADY_HELD;
        }
        return NO_ETHER.matcher(message).find() ? Kind.LACKS_ETHER : Kind.OTHER;
    }

    /** Returns this failure as one of the stablecoin's contract. */
    ChainException ofToken() {
        return new ChainException(getMessage(), rejected, Kind.UNUSABLE_TOKEN);
    }

    /** Returns whether the node already holds this transaction, or another with its nonce. */
    boolean isAlreadyHeld() {
        return kind == Kind.ALREADY_HELD;
    }

    /** Returns whether the sender cannot pay the gas. */
    public boolean lacksEther() {
        return kind == Kind.LACKS_ETHER;
    }

    /** Returns whether the stablecoin's address has no token that a portal can use. */
    public boolean isUnusableToken() {
        return kind == Kind.UNUSABLE_TOKEN;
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
