package org.calx.bridge.internal.swap;

/** One leg of a swap, on a chain or in the venue. An action does not wait for its effect, and repeating it does no harm. */
interface Lock {
    /** The state of the lock with exactly the agreed terms. The first four are in the order of the contracts' enum. */
    enum State {
        ABSENT,
        LOCKED,
        CLAIMED,
        REFUNDED,
        LEASE_OVER
    }

    /** A lock's state at a time of its chain or venue. */
    record Reading(State state, long timeS) {}

    /** Reads the latest state, or the state that no reorganisation can change. */
    Reading read(boolean isFinal);

    /** Returns the asset in words. */
    String describe();

    /** Checks that this process could claim or refund: that it can pay the gas, or has the API key's scope. */
    void requireAccess();

    /** Checks that the sender has the asset, and may send it. */
    void requireLockable();

    /** Checks that the asset will last until the given time. */
    default void requireUsable(long untilS) {}

    /** Checks that a claim would pay the recipient, without using the secret. */
    default void requireClaimable() {}

    void lock();

    void claim(String secret);

    void refund();

    /** Returns the secret of a claimed lock. */
    String secret();
}
