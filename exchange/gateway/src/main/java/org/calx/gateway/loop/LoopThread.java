package org.calx.gateway.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread of an {@link ExchangeLoop}. It wakes connections' writers after a batch of events instead of after each, so that a writer finds
 * several messages and sends them in one system call.
 */
public final class LoopThread extends Thread {
    private final List<Thread> sleepers = new ArrayList<>();

    LoopThread(Runnable loop) {
        super(loop, "gateway-loop");
        setDaemon(true);
    }

    /** Unparks a thread: at the end of the batch if a loop calls, otherwise now. @param sleeper may be null */
    public static void wake(Thread sleeper) {
        if (sleeper != null && Thread.currentThread() instanceof LoopThread loop) {
            loop.sleepers.add(sleeper);
        } else {
            LockSupport.unpark(sleeper);
        }
    }

    void endBatch() {
        for (int i = 0; i < sleepers.size(); i++) {
            LockSupport.unpark(sleepers.get(i));
        }
        sleepers.clear();
    }
}
