package org.calx.table;

/**
 * Lines that were passed over though they hold something.
 *
 * @param line from 1
 * @param reason why, for the user
 */
public record LeftOut(long line, String reason) {
    static final String TITLE = "it is above the header";

    /** Returns whether the line is above the header. */
    public boolean isTitle() {
        return TITLE.equals(reason);
    }

    @Override
    public String toString() {
        return "line " + line + " is left out: " + reason;
    }
}
