package org.calx.gateway.auth;

/**
 * One signing in with a key. Every token that came of it, by refreshing too, and every connection that lives on one of them
 * belongs to it and ends with it.
 */
public final class SignIn {
    private final int personId;
    private volatile boolean ended;

    /** With a program's key. */
    public SignIn() {
        this(0);
    }

    SignIn(int personId) {
        this.personId = personId;
    }

    /** The person whose session signed in; 0 for a program's key. */
    public int personId() {
        return personId;
    }

    /** Whether somebody has logged out. */
    public boolean hasEnded() {
        return ended;
    }

    void end() {
        ended = true;
    }
}
