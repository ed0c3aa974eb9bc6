package org.calx.supervision.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.internal.ByteReader;
import org.calx.supervision.audit.internal.ByteWriter;
import org.calx.supervision.history.Replay;
import org.calx.supervision.market.internal.StateTransfer;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.calx.supervision.surveillance.Threshold;

/** Saves all that surveillance has in memory every so many entries, so that a start replays only the entries since. */
final class SavedState {
    static final String TABLE =
            "CREATE TABLE surveillance_state (next_leaf BIGINT PRIMARY KEY, state BYTEA NOT NULL);\n";

    /** Finds where the current business date begins. */
    static final String DAY_LEAF = "SELECT first_leaf FROM market_day ORDER BY day DESC LIMIT 1";

    /** The least distance between two states, and so about the most that a quiet venue replays while the state is small. */
    static final int MIN_ENTRIES = 32_768;

    /** While orders pour in, states are this many times further apart. A start after a crash then replays for a second or so. */
    static final int BUSY_FACTOR = 8;

    /** The log is quiet if fewer entries have come between two checkpoints. */
    private static final int QUIET_ENTRIES = 1_000;

    /** A larger state is saved less often, which keeps the cost for an entry the same. */
    private static final int BYTES_PER_ENTRY = 16;

    private static final System.Logger LOG = System.getLogger("org.calx.supervision");

    private record Restored(long nextLeaf, int bytes, Surveillance surveillance) {}

    private final int minEntries;
    private final int busyFactor;
    private long tickedSize;
    private long savedLeaf;
    private long savedBytes;

    SavedState(int minEntries, int busyFactor) {
        this.busyFactor = busyFactor;
        this.minEntries = minEntries;
    }

    /**
     * Surveillance after all entries of the log.
     *
     * @param alerts also gets those of the replayed entries, which have been raised before
     */
    Surveillance load(Transaction transaction, long size, Map<Threshold, Double> thresholds, Consumer<Alert> alerts) {
        long dayLeaf = transaction.number(DAY_LEAF);
        Restored start = restore(transaction, dayLeaf, size, thresholds, alerts)
                .orElseGet(() -> new Restored(
                        dayLeaf,
                        0,
                        new Surveillance(
                                thresholds,
                                Replay.around(transaction, size, size).carry(),
                                alerts)));
        savedLeaf = start.nextLeaf;
        savedBytes = start.bytes;
        Surveillance[] current = {start.surveillance};
        Replay.events(transaction, start.nextLeaf, size, step -> {
            current[0] = current[0].apply(step.timeNs(), step.event());
        });
        return current[0];
    }

    private static Optional<Restored> restore(
            Transaction transaction,
            long dayLeaf,
            long size,
            Map<Threshold, Double> thresholds,
            Consumer<Alert> alerts) {
        return transaction
                .first(
                        "SELECT next_leaf, state FROM surveillance_state WHERE next_leaf >= ? AND next_leaf <= ?",
                        row -> Map.entry(row.getLong(1), row.getBytes(2)),
                        dayLeaf,
                        size)
                .flatMap(saved -> {
                    try {
                        ByteReader in = ByteReader.ofCompressed(saved.getValue());
                        int bytes = in.remaining();
                        Surveillance surveillance = new Surveillance(thresholds, List.of(), alerts);
                        StateTransfer.from(in).into(surveillance);
                        return Optional.of(new Restored(saved.getKey(), bytes, surveillance));
                    } catch (IllegalArgumentException e) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "Surveillance replays the business date, since its saved state is damaged or of another release: "
                                        + e.getMessage());
                        return Optional.empty();
                    }
                });
    }

    boolean isDue(long size) {
        return isBeyond(size, busyFactor);
    }

    /** Takes the size at a checkpoint. */
    boolean isDueAtTick(long size) {
        boolean isQuiet = size - tickedSize < QUIET_ENTRIES;
        tickedSize = size;
        return isBeyond(size, isQuiet ? 1 : busyFactor);
    }

    private boolean isBeyond(long size, long factor) {
        return size - savedLeaf >= Math.max(minEntries * factor, savedBytes / BYTES_PER_ENTRY);
    }

    /** @param surveillance has seen exactly the first {@code size} entries */
    void save(Transaction transaction, long size, Surveillance surveillance) {
        ByteWriter out = new ByteWriter();
        StateTransfer.to(out).into(surveillance);
        transaction.update("DELETE FROM surveillance_state");
        transaction.update("INSERT INTO surveillance_state VALUES (?, ?)", size, out.compressed());
        savedLeaf = size;
        savedBytes = out.length();
    }
}
