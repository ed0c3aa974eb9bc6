package org.calx.grid.client.internal.versions;

/** An archive or a version is malformed, or exceeds a limit of the format. */
public final class FormatException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    FormatException(String message) {
        super(message);
    }

    FormatException(String message, Throwable cause) {
        super(message, cause);
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new FormatException(message);
        }
    }
}
