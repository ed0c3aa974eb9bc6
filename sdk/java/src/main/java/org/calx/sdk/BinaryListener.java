package org.calx.sdk;

import org.calx.sdk.binary.MessageListener;

/** What a binary client hands over, on the thread that polls it. */
public interface BinaryListener extends MessageListener {
    /** A connection was lost or could not be made. The client connects again by itself. */
    default void onDisconnected(String reason) {}

    /** Order entry starts without history: forget all orders. The open ones follow, and then {@code onLogonAccepted}. */
    default void onReset() {}

    /** No gateway still knows what became of this request. Compare with the open orders, and ask JSON-RPC for the trades. */
    default void onOutcomeUnknown(long request) {}
}
