package org.calx.gateway.internal.io;

import org.calx.model.SessionEnd;

/** Takes the input of one WebSocket, on the loop's thread. */
public interface Receiver {
    /** Takes a text in valid UTF-8, and keeps no reference to the array. */
    default void take(byte[] bytes, int offset, int length) {}

    /** Takes a binary message, or returns false if it accepts none. */
    default boolean takeBinary(byte[] message) {
        return false;
    }

    /** Whether its input goes before that of anonymous clients, although it has not signed in. */
    default boolean isPreferred() {
        return false;
    }

    /** A frame of any kind has arrived. */
    default void onFrame() {}

    /** Whether the client has signed in for amounts in units instead of lots. */
    default boolean isInUnits() {
        return false;
    }

    /** The connection ends. Only the first call counts. */
    default void onEnd(SessionEnd how) {}
}
