package org.calx.operations.treasury;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.calx.model.Currency;

/**
 * One credit transfer that was handed to a route.
 *
 * @param withdrawalId 0 for a draw or a repayment
 * @param source the route that is instructed and debited
 * @param target the route that is credited; empty for a withdrawal
 * @param staged the name of its file until that is handed over
 * @param isSeen whether a statement of the cash account includes it
 * @param isOverdue whether its silence has already marked the route as down
 */
record Instruction(
        String id,
        Kind kind,
        long withdrawalId,
        String source,
        String target,
        Currency currency,
        long micros,
        State state,
        long createdMs,
        String staged,
        boolean isSeen,
        boolean isOverdue,
        String reason) {
    static final String SELECT =
            "SELECT id, kind, withdrawal, source, target, currency, micros, state, created_ms, staged, seen, overdue, reason FROM instruction WHERE ";

    enum Kind {
        WITHDRAWAL,
        DRAW,
        REPAYMENT
    }

    enum State {
        /** Unanswered; the bank may or may not have it. */
        SENT,
        RECEIVED,
        PAID,
        REJECTED,
        /** Taken back before the bank had it. */
        RECALLED;

        /** Whether the bank may still pay it. */
        boolean isInFlight() {
            return this == SENT || this == RECEIVED;
        }
    }

    static Instruction of(ResultSet row) throws SQLException {
        return new Instruction(
                row.getString(1),
                Kind.valueOf(row.getString(2)),
                row.getLong(3),
                row.getString(4),
                row.getString(5),
                Currency.valueOf(row.getString(6)),
                row.getLong(7),
                State.valueOf(row.getString(8)),
                row.getLong(9),
                row.getString(10),
                row.getBoolean(11),
                row.getBoolean(12),
                row.getString(13));
    }

    /** The cash account whose statement will show it. */
    String bank() {
        return kind == Kind.DRAW ? target : source;
    }

    /** Its amount in that statement. */
    long entryMicros() {
        return kind == Kind.DRAW ? micros : -micros;
    }
}
