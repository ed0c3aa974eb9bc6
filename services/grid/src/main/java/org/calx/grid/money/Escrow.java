package org.calx.grid.money;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.calx.grid.state.Grid;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.service.store.Transaction;

/** Moves money at the exchange, exactly once. A hold may be rejected; any other movement is repeated until it is accepted. */
public final class Escrow {
    private static final long RETRY_S = 60;

    private final Grid grid;
    private final Map<Kind, BiConsumer<Movement, RejectReason>> listeners = new EnumMap<>(Kind.class);
    private boolean hasAnswers;
    private long retryAtS;

    /** What a movement is. All but the first two are holds. */
    public enum Kind {
        PAY,
        RELEASE,
        LEASE,
        BOND,
        CERTIFICATES,
        /** Collects a debt: holds until that succeeds, and then pays. */
        CLAIM
    }

    /** @param rejected whether the exchange has rejected it before */
    public record Movement(
            long id, Kind kind, int accountId, int toAccountId, long micros, long reference, boolean rejected) {}

    /** Moves the money of this grid. */
    public Escrow(Grid grid) {
        this.grid = grid;
    }

    /** Sets who learns the outcome of a kind of hold, inside a transaction. */
    public void onAnswer(Kind kind, BiConsumer<Movement, RejectReason> listener) {
        listeners.put(kind, listener);
    }

    /** Asks the exchange to hold an account's cash. A hold of 0 succeeds. */
    public void hold(Kind kind, int accountId, long micros, long reference) {
        start(kind, accountId, 0, micros, reference);
    }

    /** Returns held cash. */
    public void release(int accountId, long micros, long reference) {
        if (micros > 0) {
            start(Kind.RELEASE, accountId, 0, micros, reference);
        }
    }

    /** Pays held cash; to its own account, that is a release. */
    public void pay(int accountId, int toAccountId, long micros, long reference) {
        if (accountId == toAccountId) {
            release(accountId, micros, reference);
        } else if (micros > 0) {
            start(Kind.PAY, accountId, toAccountId, micros, reference);
        }
    }

    /** Pays cash that is not held yet. The payer sells nothing while the exchange rejects the hold. */
    public void claim(int accountId, int toAccountId, long micros, long reference) {
        if (micros > 0 && accountId != toAccountId) {
            start(Kind.CLAIM, accountId, toAccountId, micros, reference);
        }
    }

    private void start(Kind kind, int accountId, int toAccountId, long micros, long reference) {
        long id = grid.sql().number("SELECT MAX(id) FROM movement") + 1;
        grid.sql()
                .update(
                        "INSERT INTO movement VALUES (?, ?, ?, ?, ?, ?, ?, 'sent', NULL, ?)",
                        id,
                        kind.name(),
                        accountId,
                        toAccountId,
                        micros,
                        reference,
                        grid.nowS(),
                        false);
        send(new Movement(id, kind, accountId, toAccountId, micros, reference, false));
    }

    private void send(Movement m) {
        if (m.micros() == 0) {
            answer(grid.sql(), m.id(), RejectReason.NONE);
            return;
        }
        Currency currency = grid.settings.currency();
        grid.runtime.enqueue(grid.sql(), Long.toString(m.id()), commands -> {
            switch (m.kind()) {
                case PAY -> commands.payFunds(m.accountId(), m.toAccountId(), m.micros(), currency, m.reference());
                case RELEASE -> commands.releaseFunds(m.accountId(), m.micros(), currency, m.reference());
                default -> commands.holdFunds(m.accountId(), m.micros(), currency, m.reference());
            }
        });
    }

    /** Stores the exchange's answer. It touches nothing in memory, as answers also arrive while a new process catches up. */
    public void answer(Transaction transaction, long movementId, RejectReason reason) {
        transaction.update(
                "UPDATE movement SET state = 'answered', reason = ? WHERE id = ?", reason.name(), movementId);
        hasAnswers = true;
    }

    /** Looks for answers that an earlier process has stored. */
    public void resume() {
        hasAnswers = true;
    }

    /** How many payments wait to be sent again. */
    public long rejected() {
        return grid.sql().number("SELECT COUNT(*) FROM movement WHERE state = 'rejected'");
    }

    /** Acts on stored answers, and repeats what was rejected a minute ago. @return work done */
    public int doWork() {
        if (!hasAnswers && grid.nowS() < retryAtS) {
            return 0;
        }
        hasAnswers = false;
        retryAtS = grid.nowS() + RETRY_S;
        return grid.transact(() -> {
            select("state = 'answered' AND time_s >= ?", 0).forEach(this::act);
            select("state = 'rejected' AND time_s <= ?", grid.nowS() - RETRY_S).forEach((movement, _) -> {
                grid.sql().update("UPDATE movement SET state = 'sent' WHERE id = ?", movement.id());
                send(movement);
            });
            return 1;
        });
    }

    private void act(Movement m, RejectReason reason) {
        boolean accepted = reason == RejectReason.NONE;
        if (m.kind() == Kind.CLAIM && accepted == m.rejected()) {
            grid.changed(grid.account(m.accountId())).owedMicros += accepted ? -m.micros() : m.micros();
        }
        if (!accepted && !listeners.containsKey(m.kind())) {
            grid.sql()
                    .update(
                            "UPDATE movement SET state = 'rejected', rejected = ?, time_s = ? WHERE id = ?",
                            true,
                            grid.nowS(),
                            m.id());
            return;
        }
        grid.sql().update("UPDATE movement SET state = 'done' WHERE id = ?", m.id());
        if (m.kind() == Kind.CLAIM) {
            pay(m.accountId(), m.toAccountId(), m.micros(), m.reference());
        } else if (listeners.containsKey(m.kind())) {
            listeners.get(m.kind()).accept(m, reason);
        }
    }

    private Map<Movement, RejectReason> select(String condition, long timeS) {
        Map<Movement, RejectReason> rows = new LinkedHashMap<>();
        grid.sql()
                .query(
                        "SELECT id, kind, account, to_account, micros, reference, rejected, reason FROM movement WHERE "
                                + condition + " ORDER BY id",
                        row -> rows.put(
                                new Movement(
                                        row.getLong(1),
                                        Kind.valueOf(row.getString(2)),
                                        row.getInt(3),
                                        row.getInt(4),
                                        row.getLong(5),
                                        row.getLong(6),
                                        row.getBoolean(7)),
                                RejectReason.valueOf(row.getString(8))),
                        timeS);
        return rows;
    }
}
