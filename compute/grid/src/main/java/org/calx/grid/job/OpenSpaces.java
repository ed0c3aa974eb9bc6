package org.calx.grid.job;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.grid.job.PieceStorage.Space;

/**
 * Voids the tickets of erased accounts and deleted volumes, whose late pieces nothing would delete. Memory is enough,
 * since no ticket outlives the process. Thread-safe.
 */
final class OpenSpaces {
    private final Set<Integer> erasedAccounts = ConcurrentHashMap.newKeySet();
    private final Set<Space> volumes = ConcurrentHashMap.newKeySet();

    void onTicket(Space space) {
        if (isVolume(space)) {
            volumes.add(space);
        }
    }

    void onDeleted(Space volume) {
        volumes.remove(volume);
    }

    void onErased(int accountId) {
        erasedAccounts.add(accountId);
    }

    boolean isErased(int accountId) {
        return erasedAccounts.contains(accountId);
    }

    /** Whether a space has gone since its last ticket was issued. */
    boolean isGone(Space space) {
        return isErased(space.accountId()) || isVolume(space) && !volumes.contains(space);
    }

    private static boolean isVolume(Space space) {
        return space.name().startsWith(FileStore.VOLUME);
    }
}
