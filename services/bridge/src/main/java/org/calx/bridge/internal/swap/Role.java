package org.calx.bridge.internal.swap;

/** A party to a swap. */
public enum Role {
    /** Draws the secret, locks first, and claims first. */
    MAKER,
    /** Locks second, with the earlier deadline, and learns the secret from the maker's claim. */
    TAKER;

    Role other() {
        return this == MAKER ? TAKER : MAKER;
    }
}
