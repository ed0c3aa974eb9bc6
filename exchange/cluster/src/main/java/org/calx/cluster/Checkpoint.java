package org.calx.cluster;

/**
 * A committed place in the log, between two commands, up to which this node has recorded all events.
 *
 * @param retainedAfter a sender needs the events after this number, {@link Long#MAX_VALUE} if none does
 */
record Checkpoint(long logPosition, long lastEventSequence, long retainedAfter) {}
