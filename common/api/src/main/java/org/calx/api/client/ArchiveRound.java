package org.calx.api.client;

import io.aeron.archive.client.AeronArchive;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Connects once to each member's archive, in their order. A member that is gone takes ten seconds to fail, so the next does not wait for it. */
final class ArchiveRound implements AutoCloseable {
    private static final long HEAD_START_NS = TimeUnit.SECONDS.toNanos(1);

    private final AeronLink link;
    private final Queue<String> untried;
    private final Queue<AeronArchive.AsyncConnect> connecting = new ArrayDeque<>();
    private boolean isLocalUntried;
    private long nextTryNs;

    ArchiveRound(AeronLink link) {
        this.link = link;
        untried = new ArrayDeque<>(link.endpoint().archives());
        isLocalUntried = untried.isEmpty();
    }

    boolean hasNext() {
        return isLocalUntried || !untried.isEmpty() || !connecting.isEmpty();
    }

    /**
     * The archive that answers next; the caller closes it.
     *
     * @throws RuntimeException if a member fails first, which is then left out
     */
    AeronArchive next() {
        if (isLocalUntried) {
            isLocalUntried = false;
            return AeronArchive.connect(link.localArchive());
        }
        while (true) {
            if (connecting.isEmpty() || !untried.isEmpty() && System.nanoTime() - nextTryNs > 0) {
                nextTryNs = System.nanoTime() + HEAD_START_NS;
                connecting.add(AeronArchive.asyncConnect(EventStream.remoteArchive(
                                untried.remove(), link.endpoint().egressChannel())
                        .aeron(link.aeron())));
            }
            AeronArchive archive = poll(connecting.remove());
            if (archive != null) {
                return archive;
            }
            link.idle();
        }
    }

    private AeronArchive poll(AeronArchive.AsyncConnect attempt) {
        try {
            AeronArchive archive = attempt.poll();
            if (archive == null) {
                connecting.add(attempt);
            }
            return archive;
        } catch (RuntimeException e) {
            CloseHelper.quietClose(attempt);
            throw e;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connecting);
    }
}
