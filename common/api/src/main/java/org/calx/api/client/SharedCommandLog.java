package org.calx.api.client;

import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.calx.api.client.internal.Wakeups;

/** One session of the log for all clients of a {@link HostedNode} or a {@link SharedConnection}. Whichever of them polls keeps it alive. */
final class SharedCommandLog implements CommandLog {
    private final ReentrantLock lock = new ReentrantLock();
    private final AeronLink link;
    private final AeronCommandLog session;
    private final Wakeups wakeups;

    SharedCommandLog(AeronLink link, Wakeups wakeups) {
        this.link = link;
        this.wakeups = wakeups;
        session = new AeronCommandLog(link);
    }

    @Override
    public boolean offer(DirectBuffer buffer, int offset, int length) {
        boolean isTaken;
        lock.lock();
        try {
            isTaken = session.offer(buffer, offset, length);
        } finally {
            lock.unlock();
        }
        if (isTaken) {
            wakeups.onCommand();
        } else {
            wakeups.keepAwake();
        }
        return isTaken;
    }

    @Override
    public int poll() {
        if (lock.tryLock()) {
            try {
                session.poll();
                if (!session.isConnected()) {
                    wakeups.keepAwake();
                }
            } finally {
                lock.unlock();
            }
        }
        return 0;
    }

    @Override
    public long term() {
        return session.term();
    }

    /** The other clients go on using the session. */
    @Override
    public void close() {}

    void disconnect() {
        lock.lock();
        try {
            session.close();
            link.close();
        } finally {
            lock.unlock();
        }
    }
}
