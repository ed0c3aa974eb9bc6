package org.calx.cluster.internal;

/** Ends a node that was behind when the leader changed. Nothing is wrong with it: its next start replays what it has missed. */
public final class LogGapException extends IllegalStateException {
    private static final long serialVersionUID = 1;
    private static final String MESSAGE = "the service has missed a part of the log";

    public LogGapException(Throwable cause) {
        super(MESSAGE, cause);
    }

    /** Whether this ended the process whose last line of output is given. */
    public static boolean hasEnded(String lastLine) {
        return lastLine.endsWith(MESSAGE);
    }
}
