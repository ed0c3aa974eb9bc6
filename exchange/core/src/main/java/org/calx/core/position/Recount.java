package org.calx.core.position;

/** Compares what is kept up to date with what is counted from scratch. */
public final class Recount {
    private Recount() {}

    /**
     * Checks one number.
     *
     * @param what it is, and {@code id} of whom
     * @throws IllegalStateException if the two differ: an invariant is broken
     */
    public static void check(long fromScratch, long kept, String what, int id) {
        if (fromScratch != kept) {
            throw new IllegalStateException(what + " " + id + " is " + kept + ", from scratch " + fromScratch);
        }
    }
}
