package org.calx.gateway.session;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;

/**
 * Questions of one caller are worked on {@value #AT_ONCE} at a time, over however many connections they come; the others
 * wait in the order in which they came. So one caller's answers in preparation are few, and so is what others wait for.
 */
public final class Turns {
    static final int AT_ONCE = 4;

    private final ConcurrentMap<String, Line> lines = new ConcurrentHashMap<>();

    /**
     * Waits for a turn. Not for the exchange loop's thread.
     *
     * @throws RpcException {@link ErrorCode#BUSY} if the thread is interrupted, and stays so
     */
    public Turn take(String caller) {
        Line line = lines.compute(caller, (unused, present) -> {
            Line one = present == null ? new Line() : present;
            one.users++;
            return one;
        });
        try {
            line.acquire();
            return () -> {
                line.release();
                leave(caller);
            };
        } catch (InterruptedException e) {
            leave(caller);
            Thread.currentThread().interrupt();
            throw new RpcException(ErrorCode.BUSY, "the connection ends");
        }
    }

    private void leave(String caller) {
        lines.compute(caller, (unused, line) -> --line.users == 0 ? null : line);
    }

    /** One turn, which ends when it is closed. */
    @FunctionalInterface
    public interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    private static final class Line extends Semaphore {
        private static final long serialVersionUID = 1L;

        private int users;

        Line() {
            super(AT_ONCE, true);
        }
    }
}
