package org.calx.gateway.session;

import java.util.HashMap;
import java.util.Map;

/**
 * Something that there is a stated amount of, for all together. An owner may hold as much as is left free for the others:
 * alone at most half, and who comes new finds room whatever one other has taken.
 */
public final class Shares {
    private final long all;
    private final Map<String, Long> held = new HashMap<>();
    private long taken;

    /** @param all how much there is */
    public Shares(long all) {
        this.all = all;
    }

    /** Takes so much for an owner. @return false, and takes nothing, if the owner would then hold more than is left, an odd one aside */
    public synchronized boolean take(String owner, long amount) {
        long mine = held.getOrDefault(owner, 0L) + amount;
        long left = all - taken - amount;
        if (left < 0 || mine > left + 1) {
            return false;
        }
        held.put(owner, mine);
        taken += amount;
        return true;
    }

    /** Gives back what {@link #take} has taken. */
    public synchronized void give(String owner, long amount) {
        taken -= amount;
        held.computeIfPresent(owner, (unused, mine) -> mine == amount ? null : mine - amount);
    }

    /** How much is taken now, by all together. */
    public synchronized long taken() {
        return taken;
    }
}
