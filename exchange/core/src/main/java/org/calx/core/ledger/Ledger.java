package org.calx.core.ledger;

import java.util.function.ObjIntConsumer;
import org.calx.core.contract.NumericBounds;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.FundPart;
import org.calx.model.JournalKind;
import org.calx.model.ProtocolVersion;

/**
 * The double-entry ledger: one balance per ledger account and currency, changed by balanced entries alone. Ledger
 * accounts are the accounts' cash (their ids), the house's ({@link HouseAccount}) and the accounts' parts of the default fund
 * ({@link FundPart}).
 */
public final class Ledger {
    private final ExchangeEvents events;
    private final Balances balances;
    private final Balances fundParts;
    private long journalId;
    private ObjIntConsumer<Currency> cashListener;

    /** A ledger without entries, for accounts 1 to {@code maxAccounts}. */
    public Ledger(int maxAccounts, ExchangeEvents events) {
        this.events = events;
        balances = new Balances(HouseAccount.COUNT, maxAccounts, Currency.count());
        fundParts = new Balances(0, maxAccounts, Currency.count());
    }

    /**
     * Moves an amount from one ledger account to another and emits {@code posted}. Nothing happens for zero.
     *
     * @throws ArithmeticException if a balance would not fit a {@code long}
     */
    public void post(JournalKind kind, int debitId, int creditId, Currency currency, long amountMicros) {
        if (isEntry(debitId, creditId, amountMicros)) {
            long debited = balances.add(debitId, currency, -amountMicros);
            long credited = balances.add(creditId, currency, amountMicros);
            journalId++;
            events.posted(journalId, kind, debitId, creditId, currency, amountMicros, debited, credited);
            noteCash(debitId, creditId, currency);
        }
    }

    /** {@link #post} where either ledger account may be a part of the default fund. */
    public void postOfFund(JournalKind kind, int debitId, int creditId, Currency currency, long amountMicros) {
        if (isEntry(debitId, creditId, amountMicros)) {
            long debited = add(debitId, currency, -amountMicros);
            long credited = add(creditId, currency, amountMicros);
            journalId++;
            events.posted(journalId, kind, debitId, creditId, currency, amountMicros, debited, credited);
            noteCash(debitId, creditId, currency);
        }
    }

    /** Sets who learns of each customer account whose cash an entry has changed, whatever its kind. */
    public void onCashChanged(ObjIntConsumer<Currency> listener) {
        cashListener = listener;
    }

    private void noteCash(int debitId, int creditId, Currency currency) {
        if (cashListener != null) {
            noteCash(debitId, currency);
            noteCash(creditId, currency);
        }
    }

    private void noteCash(int ledgerAccountId, Currency currency) {
        if (ledgerAccountId > 0 && !FundPart.is(ledgerAccountId)) {
            cashListener.accept(currency, ledgerAccountId);
        }
    }

    private static boolean isEntry(int debitId, int creditId, long amountMicros) {
        if (amountMicros < 0 || debitId == creditId) {
            throw new IllegalArgumentException("entry of " + amountMicros + " from " + debitId + " to " + creditId);
        }
        return amountMicros != 0;
    }

    private long add(int ledgerAccountId, Currency currency, long amountMicros) {
        return FundPart.is(ledgerAccountId)
                ? fundParts.add(FundPart.accountId(ledgerAccountId), currency, amountMicros)
                : balances.add(ledgerAccountId, currency, amountMicros);
    }

    /** {@link #post} of a signed amount: above zero from the house to the account, below zero the other way. */
    public void postSigned(JournalKind kind, int houseId, int accountId, Currency currency, long amountMicros) {
        if (amountMicros >= 0) {
            post(kind, houseId, accountId, currency, amountMicros);
        } else {
            post(kind, accountId, houseId, currency, Math.negateExact(amountMicros));
        }
    }

    /** Balance of a ledger account: an account's cash, or a {@link HouseAccount}. */
    public long balanceMicros(int ledgerAccountId, Currency currency) {
        return balances.micros(ledgerAccountId, currency);
    }

    /** The number of the last entry. */
    public long lastJournalId() {
        return journalId;
    }

    /** What an account has in the default fund. */
    public long fundPartMicros(int accountId, Currency currency) {
        return fundParts.micros(accountId, currency);
    }

    /** Whether the bounds on one balance and on all deposits leave room for a deposit. */
    public boolean hasRoomFor(int accountId, Currency currency, long amountMicros) {
        long most = NumericBounds.MAX_CASH_MICROS - amountMicros;
        return amountMicros <= NumericBounds.MAX_CASH_MICROS
                && balanceMicros(accountId, currency) <= most
                && -balanceMicros(HouseAccount.BANK, currency) <= most;
    }

    /** Sum of all balances of a currency: zero, or the ledger is broken. */
    public long sumMicros(Currency currency) {
        return balances.sumMicros(currency) + fundParts.sumMicros(currency);
    }

    /** Writes journal id and balances in the form of the venue's version. */
    public void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        writer.section("ledger");
        writer.writeLong(journalId);
        balances.writeTo(writer, version);
        if (hasFund(version)) {
            fundParts.writeTo(writer, version);
        }
    }

    /** Reads them into this ledger without entries. */
    public void readFrom(SnapshotReader reader, ProtocolVersion version) {
        reader.section("ledger");
        journalId = reader.readLong();
        balances.readFrom(reader, version);
        if (hasFund(version)) {
            fundParts.readFrom(reader, version);
        }
    }

    private static boolean hasFund(ProtocolVersion version) {
        return version.compareTo(ProtocolVersion.SPREADS_AND_PROTECTIONS) >= 0;
    }

    /** Gives later entries higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        journalId = Math.max(journalId, id);
    }
}
