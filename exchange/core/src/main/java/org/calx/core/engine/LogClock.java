package org.calx.core.engine;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ProtocolVersion;

/**
 * The exchange's time: made from the timestamps of the log, and never before an earlier one.
 *
 * <p>A new leader's clock may be behind the old one's. Before {@link ProtocolVersion#ORDER_TERMS} time then stands still until that
 * clock has caught up; since then it runs on, one part in {@value #SLOWER} slower than the clock until the two agree. So no difference
 * of clocks makes a deadline wait longer than by one part in 15.
 */
final class LogClock {
    private static final int SLOWER = 16;

    private Protocol protocol;
    private long nowNs = Long.MIN_VALUE;
    private long timestampNs = Long.MIN_VALUE;

    /** From the opening of the venue on its version says how time goes. */
    void follow(Protocol venues) {
        protocol = venues;
    }

    /** Now, nanoseconds since 1970-01-01. */
    long nowNs() {
        return nowNs;
    }

    /** Takes in the timestamp of an entry of the log. @return the time that it is */
    long advance(long newTimestampNs) {
        if (timestampNs == nowNs && newTimestampNs >= nowNs) {
            // As nearly always: time and the leader's clock agree.
            timestampNs = newTimestampNs;
            nowNs = newTimestampNs;
            return nowNs;
        }
        nowNs = at(newTimestampNs);
        timestampNs = runsOn() ? newTimestampNs : nowNs;
        return nowNs;
    }

    /** Takes in when a new leader's term begins by its clock. @return the time that it is */
    long beginTerm(long termTimestampNs) {
        return runsOn() ? advance(termTimestampNs) : at(termTimestampNs);
    }

    /** The time that it will be when the log says this, if nothing comes before. */
    long at(long laterTimestampNs) {
        if (!runsOn()) {
            return Math.max(nowNs, laterTimestampNs);
        }
        long passedNs = Math.max(0, laterTimestampNs - timestampNs);
        return nowNs + passedNs - Math.min(aheadNs(), passedNs / SLOWER);
    }

    /** What the log will say when it is this time, the inverse of {@link #at}; {@link Long#MAX_VALUE} for never. */
    long timestampAt(long timeNs) {
        if (timeNs == Long.MAX_VALUE || !runsOn()) {
            return timeNs;
        }
        long waitNs = Math.max(0, timeNs - nowNs);
        return timestampNs + waitNs + Math.min(aheadNs(), waitNs / (SLOWER - 1));
    }

    private boolean runsOn() {
        return protocol != null && protocol.has(ProtocolVersion.ORDER_TERMS);
    }

    /** How far time is ahead of the leader's clock. */
    private long aheadNs() {
        return nowNs - timestampNs;
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeLong(nowNs);
    }

    void readFrom(SnapshotReader reader) {
        nowNs = reader.readLong();
        timestampNs = nowNs;
    }

    /** Writes what the time was made from, in snapshots of versions in which it runs on. */
    void writeTimestamp(SnapshotWriter writer) {
        if (runsOn()) {
            writer.section("clock");
            writer.writeLong(timestampNs);
        }
    }

    void readTimestamp(SnapshotReader reader) {
        if (runsOn()) {
            reader.section("clock");
            timestampNs = reader.readLong();
        }
    }
}
