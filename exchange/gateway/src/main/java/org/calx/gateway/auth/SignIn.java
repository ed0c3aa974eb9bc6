package org.calx.gateway.auth;

/**
 * One signing in with a key. Every token that came of it, by refreshing too, and every connection that lives on one of them
 * belongs to it and ends with it.
 */
public final class SignIn {
    private volatile boolean ended;

    /** Whether somebody has logged out. */
    public boolean hasEnded() {
        return ended;
    }

    void end() {
        ended = true;
    }
}
