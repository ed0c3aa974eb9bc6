package org.calx.cluster;

import io.aeron.archive.client.AeronArchive;
import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ProtocolVersion;

/**
 * The snapshot from which a log is replayed to know what has been since a business date: the newest at which no market had come to it, so
 * that years of a log need not be carried out again for one day.
 */
final class HistoryBegin {
    private static final int NO_MARKET = Integer.MIN_VALUE;

    private final AeronArchive archive;
    private final boolean isPruned;
    private final List<StoredSnapshot> snapshots;

    HistoryBegin(StoredLog log, AeronArchive archive) {
        this.archive = archive;
        long start = log.exists() ? Recording.of(archive, log.recordingId()).startPosition() : 0;
        isPruned = start > 0;
        snapshots = log.snapshots().stream()
                .filter(snapshot -> snapshot.logPosition() >= start)
                .toList();
    }

    /** The snapshot; else the oldest one of a pruned log; null where the log is replayed from the first command on. */
    StoredSnapshot before(int day) {
        int from = 0;
        int to = snapshots.size();
        while (from < to) {
            int middle = (from + to) / 2;
            if (look(snapshots.get(middle)).latestDay < day) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        if (from < snapshots.size() && look(snapshots.get(from)).isEnough()) {
            return snapshots.get(from);
        }
        return isPruned && !snapshots.isEmpty() ? snapshots.getLast() : null;
    }

    private Moment look(StoredSnapshot snapshot) {
        int[] latest = {NO_MARKET};
        StoppedNode.Telling telling = new StoppedNode.Telling((sequence, timestampNs, lastOfCommand, event) -> {
            if (event instanceof ExchangeEvent.MarketPhaseChanged phase) {
                latest[0] = Math.max(latest[0], phase.businessDay());
            }
        });
        telling.begun = true;
        ReplicatedExchange exchange = new ReplicatedExchange(telling);
        exchange.readFrom(snapshot.read(archive));
        exchange.tellState();
        return new Moment(latest[0], exchange.state().protocolVersion());
    }

    /** The latest date that a market had, and the venue's version. */
    private record Moment(int latestDay, int protocolVersion) {

        /** Older venues remember in the log alone what positions were entered at; without a market there is nothing to tell. */
        boolean isEnough() {
            return latestDay != NO_MARKET && protocolVersion >= ProtocolVersion.AUCTIONS.number();
        }
    }
}
