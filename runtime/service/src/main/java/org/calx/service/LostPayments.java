package org.calx.service;

import java.util.Optional;
import org.calx.model.Currency;
import org.calx.service.store.Transaction;

/**
 * The cash that the ledger has moved and the store has forgotten, to be set off against the service's next payments. Only sums count,
 * since a service may repeat a payment with another amount or reference, or in parts.
 *
 * <p>A row without a tag is a balance. With a payee, it is what the account has paid to that payee beyond the store's knowledge. With
 * {@link CashCommand#HELD}, it is how much more the ledger holds of the account than the store knows, or less if it is negative. A row with
 * a tag is the part of a balance that the outbox's command with that tag has taken, until its result is stored.
 */
final class LostPayments {
    static final String TABLE = """
        CREATE TABLE calx_lost_payment (tag TEXT NOT NULL, account INTEGER NOT NULL, to_account INTEGER NOT NULL,
            currency TEXT NOT NULL, micros BIGINT NOT NULL, PRIMARY KEY (tag, account, to_account, currency));
        """;

    private static final String BALANCE = "";

    private LostPayments() {}

    static boolean isEmpty(Transaction sql) {
        return sql.number("SELECT COUNT(*) FROM calx_lost_payment") == 0;
    }

    /** Counts a payment that the log has and the store lacks. */
    static void add(Transaction sql, CashCommand lost) {
        change(sql, BALANCE, held(lost), lost.isHold() ? lost.micros() : -lost.micros());
        if (!lost.isHold() && !lost.isRelease()) {
            change(sql, BALANCE, lost, lost.micros());
        }
    }

    /**
     * Takes from the balances what has already moved of a command. A hold counts only cash that is still held, so it is never short.
     *
     * @return what is left to send; empty if the command stays as it is
     */
    static Optional<CashCommand> setOff(Transaction sql, String tag, CashCommand command) {
        CashCommand route = command.isRelease() ? held(command) : command;
        long sign = command.isRelease() ? -1 : 1;
        long micros = Math.clamp(sign * balanceMicros(sql, route), 0, command.micros());
        // A command that was reduced before a crash must not be reduced again.
        if (micros == 0 || sql.number("SELECT COUNT(*) FROM calx_lost_payment WHERE tag = ?", tag) > 0) {
            return Optional.empty();
        }
        change(sql, BALANCE, route, -sign * micros);
        change(sql, tag, route, sign * micros);
        return Optional.of(command.withMicros(command.micros() - micros));
    }

    /**
     * Ends a command's set-off. A rejected command has moved nothing, so its part returns to the balance.
     *
     * @return the release of cash that was held a second time for a payment which had been made already
     */
    static Optional<CashCommand> onResult(Transaction sql, String tag, boolean isAccepted) {
        Optional<CashCommand> taken = tag.equals(BALANCE)
                ? Optional.empty()
                : sql.first(
                        "DELETE FROM calx_lost_payment WHERE tag = ? RETURNING account, to_account, currency, micros",
                        row -> new CashCommand(
                                row.getInt(1), row.getInt(2), Currency.valueOf(row.getString(3)), row.getLong(4), 0),
                        tag);
        if (!isAccepted) {
            taken.ifPresent(part -> change(sql, BALANCE, part, part.micros()));
            return Optional.empty();
        }
        return taken.filter(part -> !part.isHold()).flatMap(part -> releaseSurplus(sql, part));
    }

    /** The store now counts the part as paid out of the hold, where the ledger has not touched it. */
    private static Optional<CashCommand> releaseSurplus(Transaction sql, CashCommand part) {
        long surplusMicros = Math.clamp(balanceMicros(sql, held(part)) + part.micros(), 0, part.micros());
        change(sql, BALANCE, held(part), part.micros() - surplusMicros);
        return Optional.of(new CashCommand(part.accountId(), part.accountId(), part.currency(), surplusMicros, 0))
                .filter(release -> release.micros() > 0);
    }

    private static CashCommand held(CashCommand command) {
        return new CashCommand(command.accountId(), CashCommand.HELD, command.currency(), 0, 0);
    }

    private static long balanceMicros(Transaction sql, CashCommand route) {
        return sql.number(
                "SELECT SUM(micros) FROM calx_lost_payment WHERE tag = ? AND account = ? AND to_account = ? AND currency = ?",
                BALANCE,
                route.accountId(),
                route.toAccountId(),
                route.currency().name());
    }

    private static void change(Transaction sql, String tag, CashCommand route, long micros) {
        sql.update(
                "INSERT INTO calx_lost_payment VALUES (?, ?, ?, ?, ?) ON CONFLICT (tag, account, to_account, currency)"
                        + " DO UPDATE SET micros = calx_lost_payment.micros + excluded.micros",
                tag,
                route.accountId(),
                route.toAccountId(),
                route.currency().name(),
                micros);
        sql.update("DELETE FROM calx_lost_payment WHERE micros = 0");
    }
}
