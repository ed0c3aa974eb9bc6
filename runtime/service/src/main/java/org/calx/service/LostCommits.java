package org.calx.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.calx.api.client.EncodedCommand;
import org.calx.api.client.ExchangeCommands;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.HoldChanged;
import org.calx.api.event.ExchangeEvent.Posted;
import org.calx.model.Decimals;
import org.calx.model.JournalKind;
import org.calx.service.internal.StoreMark;
import org.calx.service.store.Store;
import org.calx.service.store.StoreException;
import org.calx.service.store.Transaction;

/**
 * Notices a PostgreSQL store that has lost commits, as after a failover to a standby that lagged. Every payment is in the outbox before it
 * is sent, so one in the log that the outbox does not know proves the loss. The service then sends nothing until an operator consents, and
 * each such payment counts in place of the next equal one.
 */
final class LostCommits {
    static final String MIGRATION = """
        CREATE TABLE calx_failover (id INTEGER PRIMARY KEY, first_event BIGINT NOT NULL, timeline TEXT);
        INSERT INTO calx_failover VALUES (1, 0, NULL);
        CREATE TABLE calx_lost_payment (event BIGINT PRIMARY KEY, is_hold BOOLEAN NOT NULL, account INTEGER NOT NULL,
            to_account INTEGER NOT NULL, micros BIGINT NOT NULL);
        """;

    /** A payment's id is the tag of its command. References do not count, since the store may number things differently the second time. */
    private static final String DELETE_EQUAL_PAYMENT = """
        DELETE FROM calx_lost_payment WHERE event = (
            SELECT MIN(lost.event) FROM calx_outbox sent
            JOIN calx_payment again ON again.id = CASE WHEN sent.tag ~ '^[0-9]{1,18}$' THEN CAST(sent.tag AS BIGINT) END
            JOIN calx_lost_payment lost ON lost.account = again.account AND lost.micros = again.micros
                AND lost.is_hold = (again.step <> 'PAY') AND (lost.is_hold OR lost.to_account = again.to_account)
            WHERE sent.id = ?)""";

    private static final System.Logger LOG = System.getLogger("org.calx.service");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MICRO_DIGITS = 6;

    private final int senderId;
    private final IntSupplier protocolVersion;
    private HoldChanged hold;
    private Posted entry;

    LostCommits(int senderId, IntSupplier protocolVersion) {
        this.senderId = senderId;
        this.protocolVersion = protocolVersion;
    }

    /**
     * Calls {@link ServiceProvider#afterLoss} once after each promotion of a standby server. What a service has done outside the venue is
     * not in the log, so there a loss cannot be ruled out.
     */
    static void checkTimeline(ServiceProvider provider, Store store) {
        timeline(store)
                .ifPresent(timeline -> store.transact(sql -> {
                    if (sql.number("SELECT COUNT(*) FROM calx_failover WHERE timeline <> ?", timeline) > 0) {
                        LOG.log(System.Logger.Level.WARNING, store + " has failed over to the timeline " + timeline);
                        provider.afterLoss(sql);
                    }
                    return sql.update("UPDATE calx_failover SET timeline = ?", timeline);
                }));
    }

    private static Optional<String> timeline(Store store) {
        try {
            return store.read(
                    TIMEOUT,
                    sql -> sql.isSqlite()
                            ? Optional.empty()
                            : sql.first(
                                    "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)",
                                    row -> row.getString(1)));
        } catch (StoreException e) {
            // Some hosted servers lack these functions.
            LOG.log(System.Logger.Level.WARNING, store + " does not show its failovers: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** A new store does not know the payments of one that was given up. */
    static void onNewStore(Transaction sql, long takeoverEvent) {
        sql.update("UPDATE calx_failover SET first_event = ?", takeoverEvent);
    }

    /**
     * Takes each event in order.
     *
     * @param isKnown whether it is the result of a command in the outbox
     */
    void onEvent(Transaction sql, long sequence, ExchangeEvent event, boolean isKnown) {
        if (event instanceof HoldChanged changed && changed.agentSenderId() == senderId) {
            hold = changed;
        } else if (event instanceof Posted posted
                && (posted.kind() == JournalKind.HOLD || posted.kind() == JournalKind.HOLD_PAYMENT)) {
            entry = posted;
        } else if (event instanceof ExchangeEvent.CommandResult result) {
            boolean isUnknownPayment = !isKnown && result.senderId() == senderId && hold != null && entry != null;
            if (isUnknownPayment && !sql.isSqlite() && sequence > sql.number("SELECT first_event FROM calx_failover")) {
                add(sql, sequence);
            }
            hold = null;
            entry = null;
        }
    }

    private void add(Transaction sql, long sequence) {
        boolean isHold = entry.debitAccountId() == hold.accountId();
        sql.update(
                "INSERT INTO calx_lost_payment VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                sequence,
                isHold,
                hold.accountId(),
                isHold ? hold.accountId() : entry.creditAccountId(),
                entry.amountMicros());
        LOG.log(
                System.Logger.Level.ERROR,
                "the store has lost the payment of event %d: %s %s of account %d, %s, reference %d"
                        .formatted(
                                sequence,
                                Decimals.format(entry.amountMicros(), MICRO_DIGITS),
                                entry.currency(),
                                hold.accountId(),
                                isHold ? "held" : "paid to account " + entry.creditAccountId(),
                                hold.reference()));
        StoredProblems.raise(
                sql,
                StoreMark.LOST_COMMITS_SUBJECT,
                new Problem(
                        Problem.Kind.DECISION_NEEDED,
                        "its database has lost commits, so it sends no payment; its log lists those that the store lacks ("
                                + sql.number("SELECT COUNT(*) FROM calx_lost_payment")
                                + "). Reconcile them, then run calx operate apply with --rewind-store SERVICE"));
    }

    /** Whether commands must wait for an operator. */
    static boolean isUndecided(Transaction sql) {
        return !sql.isSqlite()
                && sql.number("SELECT COUNT(*) FROM calx_problem WHERE subject = ?", StoreMark.LOST_COMMITS_SUBJECT)
                        > 0;
    }

    /** Replaces each command whose payment the log has already by a heartbeat, whose result the service takes for the payment's. */
    List<Outbox.Numbered> withoutRepeats(Transaction sql, List<Outbox.Numbered> due) {
        if (sql.isSqlite() || due.isEmpty() || sql.number("SELECT COUNT(*) FROM calx_lost_payment") == 0) {
            return due;
        }
        EncodedCommand heartbeat = EncodedCommand.of(protocolVersion.getAsInt(), ExchangeCommands::heartbeat);
        List<Outbox.Numbered> commands = new ArrayList<>();
        for (Outbox.Numbered row : due) {
            // A row that was replaced before a crash must not count twice.
            boolean isRepeat = !Arrays.equals(row.command().bytes(), heartbeat.bytes())
                    && sql.update(DELETE_EQUAL_PAYMENT, row.id()) > 0;
            commands.add(isRepeat ? Outbox.replace(sql, row, heartbeat) : row);
        }
        return commands;
    }
}
