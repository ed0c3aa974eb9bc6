package org.calx.grid.state.parts;

import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Document;
import org.calx.grid.state.Job;
import org.calx.grid.state.Table;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;

/** Distinguishes accounts, leases and jobs from those that had the same numbers in a history that the store has lost. */
public final class Owners {
    private static final String LOSS_TABLE =
            "CREATE TABLE IF NOT EXISTS lost_history (id INTEGER PRIMARY KEY, is_new BOOLEAN NOT NULL,"
                    + " lacks_saves BOOLEAN NOT NULL)";

    public static final String MIGRATION = LOSS_TABLE
            + "; CREATE TABLE account_stamp (account INTEGER PRIMARY KEY, stamp TEXT NOT NULL, is_after_loss BOOLEAN NOT NULL);";

    /** The row that says that all older accounts have theirs. */
    private static final int COMPLETE = 0;

    private static final int ACCOUNT_STAMP_CHARS = 16;
    private static final SecureRandom RANDOM = Environment.secureRandom();

    private final Transactions transactions;
    private final ServiceRuntime runtime;
    private final Table<Job> jobs;
    private final Map<Integer, String> fileStamps = new ConcurrentHashMap<>();
    private boolean isInImage;

    public Owners(Transactions transactions, ServiceRuntime runtime, Table<Job> jobs) {
        this.transactions = transactions;
        this.runtime = runtime;
        this.jobs = jobs;
    }

    /** A stamp for a new lease or job. */
    public static int newStamp() {
        return RANDOM.nextInt(Document.LEGACY_STAMP + 1, Stamping.STAMP_LIMIT);
    }

    /** Records that the store may lack its last work. It may also lack every migration. */
    public static void noteLoss(Transaction sql) {
        sql.update(LOSS_TABLE);
        sql.update(
                "INSERT INTO lost_history VALUES (1, TRUE, TRUE) ON CONFLICT (id) DO UPDATE SET is_new = TRUE, lacks_saves = TRUE");
    }

    /** Whether a loss was ever recorded. */
    public static boolean hasLoss(Transaction sql) {
        return sql.number("SELECT COUNT(*) FROM lost_history") > 0;
    }

    /** Whether volumes and outputs may have newer archives than the store names. */
    public boolean lacksSaves() {
        return transactions.sql().number("SELECT COUNT(*) FROM lost_history WHERE lacks_saves") > 0;
    }

    /** Records that the store names the newest archives again. */
    public void onSavesRecovered() {
        transactions.sql().update("UPDATE lost_history SET lacks_saves = FALSE");
    }

    /** Call it after the documents are read. Accounts that are older than stamps get the empty one. */
    public void load() {
        Transaction sql = transactions.sql();
        if (stamp(sql, COMPLETE).isEmpty()) {
            runtime.venue().accounts().all().forEach(account -> add(sql, account.accountId, "", false));
            add(sql, COMPLETE, "", false);
        }
        sql.query(
                        "SELECT account, stamp FROM account_stamp WHERE is_after_loss",
                        row -> Map.entry(row.getInt(1), row.getString(2)))
                .forEach(entry -> fileStamps.put(entry.getKey(), entry.getValue()));
        if (sql.number("SELECT COUNT(*) FROM lost_history WHERE is_new") > 0) {
            sql.update("UPDATE lost_history SET is_new = FALSE");
            // A waiting job may have started on a lost lease, and the end of that run must not end it.
            jobs.open().stream().filter(Job::isWaiting).toList().forEach(job -> job.attempt++);
        }
    }

    /** Stamps each new account. The stamp follows from the event, so a store that reads the event again finds the same. */
    public void onEvent(Transaction sql, long timestampNs, ExchangeEvent event) {
        isInImage =
                event instanceof ExchangeEvent.ImageBegin || isInImage && !(event instanceof ExchangeEvent.ImageEnd);
        if (event instanceof ExchangeEvent.AccountOpened(int accountId, String name) && isNew(sql, accountId)) {
            String stamp =
                    Digests.hex(accountId + " " + timestampNs + " " + name).substring(0, ACCOUNT_STAMP_CHARS);
            boolean isAfterLoss = hasLoss(sql);
            add(sql, accountId, stamp, isAfterLoss);
            if (isAfterLoss) {
                sql.afterCommit(() -> fileStamps.put(accountId, stamp));
            }
        }
    }

    /** A state image repeats the opening of each account, and an earlier release may have stopped in the middle of one. */
    private boolean isNew(Transaction sql, int accountId) {
        if (stamp(sql, accountId).isPresent()) {
            return false;
        }
        return stamp(sql, COMPLETE).isPresent()
                || !isInImage
                        && sql.number("SELECT COUNT(*) FROM account WHERE id = ?", accountId) == 0
                        && sql.number("SELECT COUNT(*) FROM job WHERE account = ?", accountId) == 0;
    }

    /** An account's stamp; absent if there is no such account. */
    public static Optional<String> stamp(Transaction sql, int accountId) {
        return sql.first("SELECT stamp FROM account_stamp WHERE account = ?", row -> row.getString(1), accountId);
    }

    /** The stamp in the names of an account's files; empty unless it was opened after a loss. Thread-safe. */
    public String fileStamp(int accountId) {
        return fileStamps.getOrDefault(accountId, "");
    }

    private static void add(Transaction sql, int accountId, String stamp, boolean isAfterLoss) {
        sql.update("INSERT INTO account_stamp VALUES (?, ?, ?) ON CONFLICT DO NOTHING", accountId, stamp, isAfterLoss);
    }
}
