package org.calx.api.client.internal;

import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Where the newest events lie in a node's recording, for readers in its process. Without it, each would search the terms and then read
 * through one, which takes longer than the rest of its start. Any thread may call it.
 */
public final class RecordedPositions {
    static final int SPACING_BYTES = 64 << 10;
    static final int MAX_ENTRIES = 1_024;

    private final TreeMap<Long, Long> positionsByLastEvent = new TreeMap<>();
    private long nextPosition;

    /** Forgets all, since a node that starts may cut its recording. */
    public synchronized void clear() {
        positionsByLastEvent.clear();
        nextPosition = 0;
    }

    /**
     * Notes the end of a batch. Calls come in the order of the recording.
     *
     * @param sequence its last event
     * @param position where the next batch begins, in bytes
     */
    public synchronized void add(long sequence, long position) {
        if (position >= nextPosition) {
            nextPosition = position + SPACING_BYTES;
            positionsByLastEvent.put(sequence, position);
            if (positionsByLastEvent.size() > MAX_ENTRIES) {
                positionsByLastEvent.pollFirstEntry();
            }
        }
    }

    /**
     * A position shortly before the event after this one; empty if that is too old to be known.
     *
     * @param start where the recording begins, since pruning may have removed a position
     * @param end how far it has been written
     */
    public synchronized OptionalLong after(long sequence, long start, long end) {
        Map.Entry<Long, Long> entry = positionsByLastEvent.floorEntry(sequence);
        while (entry != null && entry.getValue() > end) {
            entry = positionsByLastEvent.lowerEntry(entry.getKey());
        }
        return entry == null || entry.getValue() < start ? OptionalLong.empty() : OptionalLong.of(entry.getValue());
    }
}
