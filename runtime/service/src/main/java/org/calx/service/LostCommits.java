package org.calx.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.BlockTraded;
import org.calx.api.event.ExchangeEvent.HoldChanged;
import org.calx.api.event.ExchangeEvent.Posted;
import org.calx.model.BlockKind;
import org.calx.model.Decimals;
import org.calx.model.GapKind;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.service.internal.Losses;
import org.calx.service.internal.StoreMark;
import org.calx.service.store.Store;
import org.calx.service.store.StoreException;
import org.calx.service.store.Transaction;

/**
 * Notices a PostgreSQL store that has lost commits, as after a failover to a standby that lagged. Every payment is in the outbox before it
 * is sent, so one in the log that the outbox does not know proves the loss. The service then sends nothing until an operator consents, and
 * from then on sets those {@link LostPayments} off against its next ones. A lost exchange for physical is reported too, but not set off.
 */
final class LostCommits {
    static final String MIGRATION = """
        CREATE TABLE calx_failover (id INTEGER PRIMARY KEY, first_event BIGINT NOT NULL, timeline TEXT);
        INSERT INTO calx_failover VALUES (1, 0, NULL);
        """ + LostPayments.TABLE;

    /** Begins the tag of the runtime's own releases, whose results no service sees. */
    private static final String SURPLUS_TAG = "calx surplus ";

    private static final System.Logger LOG = System.getLogger("org.calx.service");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MICRO_DIGITS = 6;

    private final int senderId;
    private final Outbox outbox;
    private final IntSupplier protocolVersion;
    private HoldChanged hold;
    private Posted entry;
    private BlockTraded block;

    LostCommits(int senderId, Outbox outbox, IntSupplier protocolVersion) {
        this.outbox = outbox;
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
                        Losses.note(provider, sql, GapKind.LOST_COMMITS);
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
        } else if (event instanceof BlockTraded traded && traded.kind() == BlockKind.EXCHANGE_FOR_PHYSICAL) {
            block = traded;
        } else if (event instanceof ExchangeEvent.CommandResult result) {
            boolean isPayment = hold != null && entry != null;
            boolean isUnknown = !isKnown && result.senderId() == senderId && (isPayment || block != null);
            if (isUnknown && !sql.isSqlite() && sequence > sql.number("SELECT first_event FROM calx_failover")) {
                report(sql, isPayment ? addPayment(sql, sequence) : describeBlock(sequence));
            }
            hold = null;
            entry = null;
            block = null;
        }
    }

    private String describeBlock(long sequence) {
        return "the exchange for physical of event %d: account %d bought %d lots of instrument %d from account %d"
                .formatted(
                        sequence,
                        block.buyerAccountId(),
                        block.quantityLots(),
                        block.instrumentId(),
                        block.sellerAccountId());
    }

    /** @return its description */
    private String addPayment(Transaction sql, long sequence) {
        boolean isHold = entry.debitAccountId() == hold.accountId();
        int toAccountId = isHold ? CashCommand.HELD : entry.creditAccountId();
        LostPayments.add(
                sql,
                new CashCommand(
                        hold.accountId(), toAccountId, entry.currency(), entry.amountMicros(), hold.reference()));
        return "the payment of event %d: %s %s of account %d, %s, reference %d"
                .formatted(
                        sequence,
                        Decimals.format(entry.amountMicros(), MICRO_DIGITS),
                        entry.currency(),
                        hold.accountId(),
                        isHold ? "held" : "paid to account " + entry.creditAccountId(),
                        hold.reference());
    }

    private static void report(Transaction sql, String lost) {
        LOG.log(System.Logger.Level.ERROR, "the store has lost " + lost);
        StoredProblems.raise(
                sql,
                StoreMark.LOST_COMMITS_SUBJECT,
                new Problem(
                        Problem.Kind.DECISION_NEEDED,
                        "its database has lost commits, so it sends no payment; its log lists those that the store lacks."
                                + " Reconcile them, then run calx operate apply with --rewind-store SERVICE"));
    }

    /** Whether commands must wait for an operator. */
    static boolean isUndecided(Transaction sql) {
        return !sql.isSqlite()
                && sql.number("SELECT COUNT(*) FROM calx_problem WHERE subject = ?", StoreMark.LOST_COMMITS_SUBJECT)
                        > 0;
    }

    /** Reduces each command by what the log has moved of it already. */
    List<Outbox.Numbered> withoutRepeats(Transaction sql, List<Outbox.Numbered> due) {
        if (sql.isSqlite() || due.isEmpty() || LostPayments.isEmpty(sql)) {
            return due;
        }
        List<Outbox.Numbered> commands = new ArrayList<>();
        for (Outbox.Numbered row : due) {
            commands.add(CashCommand.decode(row.command())
                    .flatMap(command -> LostPayments.setOff(sql, row.tag(), command))
                    .map(rest -> Outbox.replace(sql, row, rest.encode(protocolVersion.getAsInt())))
                    .orElse(row));
        }
        return commands;
    }

    /**
     * Takes the result of each command in the outbox.
     *
     * @param sequence the number of its event
     * @return whether the command was the service's
     */
    boolean onResult(Transaction sql, long sequence, String tag, ExchangeEvent.CommandResult result) {
        if (!sql.isSqlite()) {
            LostPayments.onResult(sql, tag, result.reason() == RejectReason.NONE)
                    .ifPresent(release ->
                            outbox.add(sql, SURPLUS_TAG + sequence, release.encode(protocolVersion.getAsInt())));
        }
        return !tag.startsWith(SURPLUS_TAG);
    }
}
