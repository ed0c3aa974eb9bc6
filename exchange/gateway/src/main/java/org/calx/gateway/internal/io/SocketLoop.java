package org.calx.gateway.internal.io;

import java.util.function.BooleanSupplier;

/**
 * The thread that serves the connections of a gateway or a relay.
 *
 * @param sockets its connections
 * @param isCurrent whether the caller is that thread
 */
public record SocketLoop(Sockets sockets, BooleanSupplier isCurrent) {
    /** Runs a task on the thread soon. Any thread may call it. */
    public void post(Runnable task) {
        sockets.post(task);
    }
}
