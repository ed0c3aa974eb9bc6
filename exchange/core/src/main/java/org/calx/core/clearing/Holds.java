package org.calx.core.clearing;

import java.util.function.Consumer;
import org.calx.core.contract.NumericBounds;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.position.Recount;
import org.calx.core.reference.AccountRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/**
 * Cash that a service holds for an account, such as the price of a lease.
 *
 * <p>The account grants the service an allowance. The service moves withdrawable cash up to that allowance into
 * {@link HouseAccount#HELD}, and later pays it to another account or releases it. The core keeps one total for each account,
 * service and currency; the service knows what each part is for.
 */
public final class Holds {
    private static final int CURRENCY_BITS = 8;

    /** Identifies a hold. @param agentSenderId the sender id of the service */
    public record Key(int accountId, int agentSenderId, Currency currency) {
        private int number() {
            return agentSenderId << CURRENCY_BITS | currency.ordinal();
        }
    }

    private record Hold(Key key, long allowanceMicros, long heldMicros) {}

    private final ClearingTables tables;
    private final AccountRows<Hold> rows = new AccountRows<>();
    private final Consumer<Hold> imageWriter = hold -> emit(hold, 0);

    public Holds(ClearingTables tables) {
        this.tables = tables;
    }

    /** Sets how much more the service may hold; 0 revokes. Cash that is already held stays held. */
    public RejectReason setAllowance(Key key, long amountMicros) {
        RejectReason reason = check(key, amountMicros, 0);
        if (reason == RejectReason.NONE) {
            update(new Hold(key, amountMicros, find(key).heldMicros), 0);
        }
        return reason;
    }

    /** The same, but a higher allowance stays. */
    public RejectReason raiseAllowance(Key key, long amountMicros) {
        RejectReason reason = check(key, amountMicros, 1);
        return reason == RejectReason.NONE
                ? setAllowance(key, Math.max(amountMicros, find(key).allowanceMicros))
                : reason;
    }

    /** Moves cash that the account could withdraw into the hold, and uses up as much of the allowance. */
    public RejectReason hold(Key key, long amountMicros, long reference) {
        return hold(key, amountMicros, amountMicros, reference);
    }

    /** The same without the allowance, for the creditors of a declared default. */
    public RejectReason seize(Key key, long amountMicros, long reference) {
        return hold(key, amountMicros, 0, reference);
    }

    /** Uses up allowance for money that is paid without being held. */
    public RejectReason useAllowance(Key key, long amountMicros) {
        long leftMicros = find(key).allowanceMicros - amountMicros;
        return leftMicros < 0 ? RejectReason.ALLOWANCE_EXCEEDED : setAllowance(key, leftMicros);
    }

    private RejectReason hold(Key key, long amountMicros, long allowedMicros, long reference) {
        RejectReason reason = check(key, amountMicros, 1);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        Hold hold = find(key);
        if (allowedMicros > hold.allowanceMicros) {
            return RejectReason.ALLOWANCE_EXCEEDED;
        }
        if (amountMicros > tables.transfers().withdrawableMicros(key.accountId, key.currency)) {
            return RejectReason.INSUFFICIENT_CASH;
        }
        update(new Hold(key, hold.allowanceMicros - allowedMicros, hold.heldMicros + amountMicros), reference);
        tables.transfers().pay(JournalKind.HOLD, key.accountId, HouseAccount.HELD, key.currency, amountMicros);
        return RejectReason.NONE;
    }

    /** Pays held cash to an account. Paying the holder itself releases the cash, and does not restore the allowance. */
    public RejectReason pay(Key key, int toAccountId, long amountMicros, long reference) {
        RejectReason reason = check(key, amountMicros, 1);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (!tables.accounts().exists(toAccountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return payOut(key, toAccountId, amountMicros, reference);
    }

    /** Pays held cash to {@link HouseAccount#FEES}, from which no command can withdraw. */
    public RejectReason payFee(Key key, long amountMicros, long reference) {
        RejectReason reason = check(key, amountMicros, 1);
        return reason == RejectReason.NONE ? payOut(key, HouseAccount.FEES, amountMicros, reference) : reason;
    }

    private RejectReason payOut(Key key, int toAccountId, long amountMicros, long reference) {
        Hold hold = find(key);
        if (amountMicros > hold.heldMicros) {
            return RejectReason.HOLD_EXCEEDED;
        }
        update(new Hold(key, hold.allowanceMicros, hold.heldMicros - amountMicros), reference);
        JournalKind kind = toAccountId == key.accountId ? JournalKind.HOLD : JournalKind.HOLD_PAYMENT;
        tables.transfers().pay(kind, HouseAccount.HELD, toAccountId, key.currency, amountMicros);
        return RejectReason.NONE;
    }

    /** Whether any service holds cash of the account. */
    public boolean hasHeldCash(int accountId) {
        return rows.of(accountId).stream().anyMatch(hold -> hold.heldMicros > 0);
    }

    private RejectReason check(Key key, long amountMicros, long minMicros) {
        if (key.currency == null || amountMicros < minMicros || amountMicros > NumericBounds.MAX_CASH_MICROS) {
            return RejectReason.INVALID_PARAMETER;
        }
        return tables.accounts().exists(key.accountId) ? RejectReason.NONE : RejectReason.UNKNOWN_ACCOUNT;
    }

    private Hold find(Key key) {
        Hold found = rows.get(key.accountId, key.number());
        return found == null ? new Hold(key, 0, 0) : found;
    }

    private void update(Hold hold, long reference) {
        store(hold);
        emit(hold, reference);
    }

    private void store(Hold hold) {
        boolean isEmpty = hold.allowanceMicros == 0 && hold.heldMicros == 0;
        rows.put(hold.key.accountId, hold.key.number(), isEmpty ? null : hold);
    }

    private void emit(Hold hold, long reference) {
        Key key = hold.key;
        tables.events()
                .holdChanged(
                        key.accountId,
                        key.agentSenderId,
                        key.currency,
                        hold.allowanceMicros,
                        hold.heldMicros,
                        reference);
    }

    /** Emits an account's holds for a state image. @return the number of events */
    public int writeImage(int accountId) {
        return rows.tell(accountId, imageWriter);
    }

    /** Checks that the holds add up to the balance of {@link HouseAccount#HELD}. */
    public void audit() {
        for (int code = 0; code < Currency.count(); code++) {
            Currency currency = Currency.of(code);
            long heldMicros = 0;
            for (Hold hold : rows.all()) {
                heldMicros += hold.key.currency == currency ? hold.heldMicros : 0;
            }
            Recount.check(heldMicros, tables.clearing().balanceMicros(HouseAccount.HELD, currency), "held cash", code);
        }
    }

    /** Writes all holds to a snapshot. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("holds");
        writer.writeInt(rows.all().size());
        for (Hold hold : rows.all()) {
            writer.writeInt(hold.key.accountId);
            writer.writeInt(hold.key.agentSenderId);
            writer.writeInt(hold.key.currency.ordinal());
            writer.writeLong(hold.allowanceMicros);
            writer.writeLong(hold.heldMicros);
        }
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("holds");
        for (int left = reader.readInt(); left > 0; left--) {
            Key key = new Key(reader.readInt(), reader.readInt(), Currency.of(reader.readInt()));
            store(new Hold(key, reader.readLong(), reader.readLong()));
        }
    }
}
