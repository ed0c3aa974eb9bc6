package org.calx.supervision.service;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.NoteKey;
import org.calx.supervision.history.Replay;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.calx.supervision.surveillance.Threshold;

/** The audit log and the surveillance that follows it. Both are caches of the store, and are rebuilt whenever they differ from it. */
final class Journal {
    /** The thresholds from here on, by which an alert can be explained later. */
    record ThresholdsSet(String thresholds) {}

    /** One tile. */
    private static final int HOT_ENTRIES = 256;

    /** The exchange has lost the events after this one, and later entries use their numbers again. */
    record EventsLost(long survivedSequence) {}

    private final Settings settings;
    private final LongSupplier clockNs;
    private final List<Alert> raised = new ArrayList<>();
    private final SavedState saved;
    private long thinnedSize = -1;
    private long eventNs;
    private long ownEntries;
    private BiConsumer<Transaction, Alert> alerts;
    private Transaction checked;
    private AuditLog log;
    private Surveillance surveillance;
    private NoteKey key;

    Journal(Settings settings, LongSupplier clockNs) {
        this(settings, clockNs, new SavedState(SavedState.MIN_ENTRIES, SavedState.BUSY_FACTOR));
    }

    Journal(Settings settings, LongSupplier clockNs, SavedState saved) {
        this.saved = saved;
        this.settings = settings;
        this.clockNs = clockNs;
    }

    void onAlert(BiConsumer<Transaction, Alert> taker) {
        alerts = taker;
    }

    long nowNs() {
        return clockNs.getAsLong();
    }

    /** Begins an event of the exchange. What follows from it gets the event's time, so that a replay gives the same entries. */
    void beginEvent(long timeNs) {
        eventNs = timeNs;
    }

    void endEvent() {
        eventNs = 0;
    }

    /** Appends an event of supervision's own. @return its leaf */
    long record(Transaction transaction, Record event) {
        ownEntries++;
        return append(transaction, 0, eventNs == 0 ? nowNs() : eventNs, event);
    }

    /** How many of those this instance has appended. */
    long ownEntries() {
        return ownEntries;
    }

    /** The number of entries in memory; 0 before the first transaction. */
    long size() {
        return log == null ? 0 : log.size();
    }

    long append(Transaction transaction, long sequence, long timeNs, Record event) {
        load(transaction);
        long leaf = log.append(transaction, sequence, timeNs, event);
        if (Replay.uses(event)) {
            Surveillance ended = surveillance;
            surveillance = ended.apply(timeNs, event);
            if (surveillance != ended) {
                transaction.update(
                        "INSERT INTO day_summary VALUES (?, ?, ?)",
                        transaction.number("SELECT MAX(day) FROM market_day"),
                        ApiJson.MAPPER.writeValueAsString(ended.bulletin()),
                        ApiJson.MAPPER.writeValueAsString(ended.profiles()));
                Replay.beginDay(transaction, leaf + 1, surveillance.market().day(), surveillance.carry());
            }
            while (!raised.isEmpty()) {
                alerts.accept(transaction, raised.removeFirst());
            }
        }
        return leaf;
    }

    Surveillance surveillance(Transaction transaction) {
        load(transaction);
        return surveillance;
    }

    NoteKey key(Transaction transaction) {
        load(transaction);
        return key;
    }

    Checkpoint checkpoint(Transaction transaction) {
        load(transaction);
        if (saved.isDueAtTick(log.size())) {
            saved.save(transaction, log.size(), surveillance);
        }
        return log.checkpoint(transaction, key);
    }

    /** Call it between two events. */
    void saveIfDue(Transaction transaction) {
        load(transaction);
        if (saved.isDue(log.size())) {
            saved.save(transaction, log.size(), surveillance);
        }
    }

    /** The leaf before which the log is seldom read: that of closed business dates, but for what a start needs of the tree. */
    long coldEnd(Transaction transaction) {
        load(transaction);
        return Math.min(transaction.number(SavedState.DAY_LEAF), log.size() - HOT_ENTRIES);
    }

    /** Keeps few of the checkpoints that were signed since the last call. */
    void thinCheckpoints(Transaction transaction) {
        load(transaction);
        long cosignedSize =
                Published.cosigned(transaction, 0).map(Checkpoint::size).orElse(0L);
        long size = AuditLog.latest(transaction).map(Checkpoint::size).orElse(0L);
        AuditLog.thinCheckpoints(transaction, thinnedSize < 0 ? size : thinnedSize, cosignedSize);
        thinnedSize = size;
    }

    /** The sizes differ after a start, a takeover and a rollback. */
    private void load(Transaction transaction) {
        if (transaction == checked) {
            return;
        }
        checked = transaction;
        if (log != null && log.isCurrent(transaction)) {
            return;
        }
        log = new AuditLog(transaction);
        key = loadKey(transaction);
        // The entries since the saved state are replayed with the thresholds that they had.
        Map<Threshold, Double> applied = Threshold.defaults();
        Published.setting(transaction, "published")
                .ifPresent(_ -> applied.putAll(Published.read(transaction).thresholds()));
        surveillance = saved.load(transaction, log.size(), applied, raised::add);
        raised.clear();
        applied.clear();
        applied.putAll(settings.published().thresholds());
        Published.set(transaction, "published", ApiJson.MAPPER.writeValueAsString(settings.published()));
        Published.set(transaction, Published.COLD_FOLDER, settings.coldFolder().toString());
        String thresholds = settings.published().thresholds().toString();
        if (!Published.setting(transaction, "thresholds").equals(Optional.of(thresholds))) {
            Published.set(transaction, "thresholds", thresholds);
            log.append(transaction, 0, nowNs(), new ThresholdsSet(thresholds));
            saved.save(transaction, log.size(), surveillance);
        }
    }

    private NoteKey loadKey(Transaction transaction) {
        NoteKey loaded;
        if (settings.auditKey().isPresent()) {
            try {
                loaded = NoteKey.inFile(settings.auditKey().get(), settings.origin(), NoteKey.LOG);
            } catch (IOException | IllegalArgumentException e) {
                throw new UserError(
                        ExitCode.USAGE, "the audit key " + settings.auditKey().get() + " cannot be used: " + e, e);
            }
        } else {
            loaded = Published.setting(transaction, "secret")
                    .map(NoteKey::parse)
                    .orElseGet(() -> NoteKey.generate(settings.origin(), NoteKey.LOG));
            Published.set(transaction, "secret", loaded.secret());
        }
        String known = Published.setting(transaction, "verifier").orElse(loaded.toString());
        if (!known.equals(loaded.toString())) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "the audit log is signed by " + known + "; set audit-key to the file of that key");
        }
        Published.set(transaction, "verifier", known);
        return loaded;
    }
}
