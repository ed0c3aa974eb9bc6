package org.calx.operations.treasury;

import java.util.List;
import java.util.Optional;
import org.calx.model.Currency;
import org.calx.service.store.PersonalData;
import org.calx.service.store.Transaction;

/** The store within one transaction: payments, instructions, the state of routes, and a double-entry journal. */
record Books(Transaction sql, Settings settings, long nowMs) {
    static final long CENT_MICROS = 10_000;

    /** The counterpart of what the exchange's ledger has booked as paid. */
    static final String EXCHANGE = "exchange";

    /** Withdrawals that no bank has paid yet. */
    static final String PAYABLE = "payable";

    static final String INTEREST = "interest";

    /** Never edit one; append. */
    static final List<String> MIGRATIONS = List.of("""
        CREATE TABLE payment (id BIGINT PRIMARY KEY, account INTEGER NOT NULL, currency TEXT NOT NULL, micros BIGINT NOT NULL,
            name TEXT NOT NULL, address TEXT NOT NULL, state TEXT NOT NULL, tried_before INTEGER NOT NULL, released_by TEXT NOT NULL,
            refunded_day BIGINT NOT NULL);
        CREATE INDEX payment_state ON payment (state, id);
        CREATE TABLE instruction (id TEXT PRIMARY KEY, kind TEXT NOT NULL, withdrawal BIGINT NOT NULL, source TEXT NOT NULL,
            target TEXT NOT NULL, currency TEXT NOT NULL, micros BIGINT NOT NULL, state TEXT NOT NULL, created_ms BIGINT NOT NULL,
            staged TEXT NOT NULL, seen BOOLEAN NOT NULL, overdue BOOLEAN NOT NULL, reason TEXT NOT NULL);
        CREATE INDEX instruction_open ON instruction (seen, state);
        CREATE INDEX instruction_withdrawal ON instruction (withdrawal, id);
        CREATE TABLE route (name TEXT PRIMARY KEY, balance BIGINT, last_entry TEXT, silent BOOLEAN NOT NULL,
            suspended BOOLEAN NOT NULL, refused_ms BIGINT NOT NULL, accrued_day BIGINT NOT NULL, heard_ms BIGINT NOT NULL);
        CREATE TABLE received (route TEXT, digest TEXT, PRIMARY KEY (route, digest));
        CREATE TABLE journal (id BIGINT PRIMARY KEY, time_ms BIGINT NOT NULL, currency TEXT NOT NULL, debit TEXT NOT NULL,
            credit TEXT NOT NULL, micros BIGINT NOT NULL, reference TEXT NOT NULL);
        CREATE TABLE balance (account TEXT, currency TEXT, micros BIGINT NOT NULL, PRIMARY KEY (account, currency));
        CREATE TABLE contradiction (id TEXT PRIMARY KEY, text TEXT NOT NULL);
        """, PersonalData.MIGRATION);

    /**
     * What is known of a route.
     *
     * @param balanceMicros by its last statement; empty before the first
     * @param lastEntry the bank's reference of the last entry that a statement had; null if there was none
     * @param isSilent whether an instruction has timed out, and nothing has arrived since
     * @param refusedMs when it last rejected a draw or a repayment
     * @param accruedDay the day up to whose start interest is booked
     * @param heardMs when its last file was read
     */
    record RouteState(
            Optional<Long> balanceMicros,
            String lastEntry,
            boolean isSilent,
            boolean isSuspended,
            long refusedMs,
            long accruedDay,
            long heardMs) {}

    RouteState state(Route route) {
        return sql.first(
                        "SELECT balance, last_entry, silent, suspended, refused_ms, accrued_day, heard_ms FROM route WHERE name = ?",
                        row -> new RouteState(
                                row.getObject(1) == null ? Optional.empty() : Optional.of(row.getLong(1)),
                                row.getString(2),
                                row.getBoolean(3),
                                row.getBoolean(4),
                                row.getLong(5),
                                row.getLong(6),
                                row.getLong(7)),
                        route.name())
                .orElseThrow();
    }

    /** Whether it may be instructed. A bank needs a statement first. */
    boolean isUp(Route route) {
        RouteState state = state(route);
        return !state.isSilent && !state.isSuspended && (route.isLine() || state.balanceMicros.isPresent());
    }

    /** @param column a constant, never a user's text */
    void set(String routeName, String column, Object value) {
        sql.update("UPDATE route SET " + column + " = ? WHERE name = ?", value, routeName);
    }

    /** A bank's balance less all that it has been told to pay since. Money coming in counts only once a statement shows it. */
    long availableMicros(Route bank) {
        return state(bank).balanceMicros.orElse(0L)
                - sql.number(
                        "SELECT SUM(micros) FROM instruction WHERE seen = ? AND state IN ('SENT', 'RECEIVED', 'PAID') AND source = ?",
                        false,
                        bank.name());
    }

    /** What is left of a line's limit, counting draws that are still in flight. */
    long headroomMicros(Route line) {
        long inFlightMicros = sql.number(
                "SELECT SUM(micros) FROM instruction WHERE seen = ? AND state IN ('SENT', 'RECEIVED') AND source = ?",
                false,
                line.name());
        return Math.max(0, line.limitMicros() - principalMicros(line) - inFlightMicros);
    }

    long principalMicros(Route line) {
        return -balanceMicros(line.ledger(), line.currency());
    }

    long interestOwedMicros(Route line) {
        return -balanceMicros(line.accrued(), line.currency());
    }

    /** The instructions that are paid or may be paid, and that no statement has shown. */
    List<Instruction> open() {
        return sql.query(
                Instruction.SELECT + "seen = ? AND state IN ('SENT', 'RECEIVED', 'PAID') ORDER BY created_ms, id",
                Instruction::of,
                false);
    }

    Optional<Instruction> instruction(String id) {
        return sql.first(Instruction.SELECT + "id = ?", Instruction::of, id);
    }

    /** The instructions of a payment that banks have rejected since an operator last asked for another try. */
    List<Instruction> rejections(Payment payment) {
        return attempts(payment.withdrawalId()).stream()
                .skip(payment.triedBefore())
                .filter(attempt -> attempt.state() == Instruction.State.REJECTED)
                .toList();
    }

    /** A withdrawal's instructions, oldest first. */
    List<Instruction> attempts(long withdrawalId) {
        return sql.query(Instruction.SELECT + "withdrawal = ? ORDER BY id", Instruction::of, withdrawalId);
    }

    Optional<Payment> payment(long withdrawalId) {
        return sql.first(Payment.SELECT + "id = ?", row -> Payment.of(sql, row), withdrawalId);
    }

    List<Payment> payments(Payment.State state) {
        return sql.query(Payment.SELECT + "state = ? ORDER BY id", row -> Payment.of(sql, row), state.name());
    }

    void setState(long withdrawalId, Payment.State state) {
        sql.update("UPDATE payment SET state = ? WHERE id = ?", state.name(), withdrawalId);
        if (state == Payment.State.PAID || state == Payment.State.REFUNDED || state == Payment.State.CANCELLED) {
            sql.update("UPDATE payment SET name = '', address = '' WHERE id = ?", withdrawalId);
        }
    }

    /** Makes a payment due again, whatever became of its attempts so far. */
    void retry(long withdrawalId, int attempts) {
        sql.update("UPDATE payment SET state = 'DUE', tried_before = ? WHERE id = ?", attempts, withdrawalId);
    }

    /** Books one balanced entry; an amount of 0 books nothing. */
    void post(String debit, String credit, Currency currency, long micros, String reference) {
        if (micros == 0) {
            return;
        }
        long id = sql.nextId("journal");
        sql.update(
                "INSERT INTO journal VALUES (?, ?, ?, ?, ?, ?, ?)",
                id,
                nowMs,
                currency.name(),
                debit,
                credit,
                micros,
                reference);
        String add =
                "INSERT INTO balance VALUES (?, ?, ?) ON CONFLICT (account, currency) DO UPDATE SET micros = balance.micros + excluded.micros";
        sql.update(add, debit, currency.name(), micros);
        sql.update(add, credit, currency.name(), -micros);
    }

    /** Debits less credits. */
    long balanceMicros(String account, Currency currency) {
        return sql.number("SELECT micros FROM balance WHERE account = ? AND currency = ?", account, currency.name());
    }

    /** What the banks hold beyond the exchange's ledger. */
    long reconcilingMicros(Currency currency) {
        return sql.number(
                "SELECT SUM(micros) FROM balance WHERE currency = ? AND (account = ? OR account LIKE 'bank:%')",
                currency.name(), EXCHANGE);
    }

    static long ceilCents(long micros) {
        return Math.ceilDiv(micros, CENT_MICROS) * CENT_MICROS;
    }

    static long floorCents(long micros) {
        return Math.floorDiv(micros, CENT_MICROS) * CENT_MICROS;
    }
}
