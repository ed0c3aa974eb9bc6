package org.calx.federation;

/** A round cannot go on: too few providers are left, or a message is invalid. The message is for the user. */
public final class RoundFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RoundFailure(String message) {
        super(message);
    }

    RoundFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
