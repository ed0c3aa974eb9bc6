package org.calx.core.clearing;

import java.util.List;
import org.calx.core.clearing.Withdrawals.Withdrawal;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.ledger.Ledger;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Names;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.WithdrawalStatus;

/**
 * Money that comes in and goes out. What an account asks to have paid out leaves its cash at once and waits in
 * {@link HouseAccount#WITHDRAWALS} until the bank has paid it, so that nothing can be bought with it in between.
 */
public final class Payments {
    private final Accounts accounts;
    private final Ledger ledger;
    private final Funds funds;
    private final Withdrawals withdrawals;
    private final BankEntries entries;

    Payments(Accounts accounts, Ledger ledger, Funds funds, ExchangeEvents events) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.funds = funds;
        withdrawals = new Withdrawals(events);
        entries = new BankEntries(events);
    }

    /** Checks and books cash that has come in. */
    public RejectReason deposit(int accountId, Currency currency, long amountMicros) {
        RejectReason reason = checkDeposit(accountId, currency, amountMicros);
        if (reason == RejectReason.NONE) {
            credit(accountId, currency, amountMicros);
        }
        return reason;
    }

    /** The same for an entry of a bank statement, which is booked once. */
    public RejectReason deposit(
            int accountId, Currency currency, long amountMicros, int bookingDay, String reference, long nowNs) {
        if (!BankEntries.isPossible(bookingDay, reference, nowNs)) {
            return RejectReason.INVALID_PARAMETER;
        }
        RejectReason reason = checkDeposit(accountId, currency, amountMicros);
        if (reason == RejectReason.NONE) {
            reason = entries.check(bookingDay, reference);
        }
        if (reason == RejectReason.NONE) {
            entries.book(new BankEntries.Entry(accountId, currency, amountMicros, 0, bookingDay, reference));
            credit(accountId, currency, amountMicros);
        }
        return reason;
    }

    private RejectReason checkDeposit(int accountId, Currency currency, long amountMicros) {
        if (amountMicros < 1 || currency == null) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return ledger.hasRoomFor(accountId, currency, amountMicros)
                ? RejectReason.NONE
                : RejectReason.INVALID_PARAMETER;
    }

    private void credit(int accountId, Currency currency, long amountMicros) {
        ledger.post(JournalKind.DEPOSIT, HouseAccount.BANK, accountId, currency, amountMicros);
        funds.notePaid(accountId, currency, amountMicros);
    }

    /** Checks and books cash that has gone out: no more than the cash, and no more than equity above the requirement. */
    public RejectReason withdraw(int accountId, Currency currency, long amountMicros) {
        RejectReason reason = checkWithdrawal(accountId, currency, amountMicros);
        if (reason == RejectReason.NONE) {
            debit(accountId, HouseAccount.BANK, currency, amountMicros);
        }
        return reason;
    }

    /** Holds cash back that is to be paid out, as much as could be withdrawn at once. */
    public RejectReason request(int accountId, Currency currency, long amountMicros, String address, long nowNs) {
        if (Names.isNotName(address)) {
            return RejectReason.INVALID_PARAMETER;
        }
        RejectReason reason = checkWithdrawal(accountId, currency, amountMicros);
        if (withdrawals.isFull(accountId)
                && (reason == RejectReason.NONE || reason == RejectReason.INSUFFICIENT_CASH)) {
            return RejectReason.TOO_MANY_WITHDRAWALS;
        }
        if (reason == RejectReason.NONE) {
            withdrawals.add(accountId, currency, amountMicros, nowNs, address);
            debit(accountId, HouseAccount.WITHDRAWALS, currency, amountMicros);
        }
        return reason;
    }

    /** Brings a closing account's cash to zero. The caller has checked that it is less than a minor unit in each currency. */
    public void bookRemainders(int accountId) {
        for (Currency currency : Currency.values()) {
            long micros = ledger.balanceMicros(accountId, currency);
            if (micros != 0) {
                ledger.postSigned(JournalKind.ROUNDING, HouseAccount.ROUNDING, accountId, currency, -micros);
                funds.notePaid(accountId, currency, -micros);
            }
        }
    }

    /** The number of the last withdrawal that was asked for. */
    public long lastId() {
        return withdrawals.lastId();
    }

    private RejectReason checkWithdrawal(int accountId, Currency currency, long amountMicros) {
        if (amountMicros < 1 || currency == null) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return amountMicros > funds.withdrawableMicros(accountId, currency)
                ? RejectReason.INSUFFICIENT_CASH
                : RejectReason.NONE;
    }

    private void debit(int accountId, int houseId, Currency currency, long amountMicros) {
        ledger.post(JournalKind.WITHDRAWAL, accountId, houseId, currency, amountMicros);
        funds.notePaid(accountId, currency, -amountMicros);
    }

    /** Gives the account back what it has asked for. */
    public RejectReason cancel(int accountId, long withdrawalId) {
        return giveBack(accountId, withdrawalId, WithdrawalStatus.CANCELLED);
    }

    /** Does so for the venue. */
    public RejectReason giveBack(int accountId, long withdrawalId) {
        return giveBack(accountId, withdrawalId, WithdrawalStatus.RETURNED);
    }

    /** Cancels all of an account's pending withdrawals. */
    public void cancelAll(int accountId) {
        List.copyOf(withdrawals.of(accountId)).forEach(pending -> cancel(accountId, pending.withdrawalId()));
    }

    /** Returns an account's pending withdrawals in a currency, oldest first, until they make up an amount. */
    public void returnPending(int accountId, Currency currency, long wantedMicros) {
        long leftMicros = wantedMicros;
        for (Withdrawal pending : List.copyOf(withdrawals.of(accountId))) {
            if (leftMicros > 0 && pending.currency() == currency) {
                giveBack(accountId, pending.withdrawalId());
                leftMicros -= pending.amountMicros();
            }
        }
    }

    /** Whether this withdrawal of the account is pending. */
    public boolean isPending(int accountId, long withdrawalId) {
        return withdrawals.find(accountId, withdrawalId) != null;
    }

    /** Whether the account has a pending withdrawal. */
    public boolean hasPending(int accountId) {
        return !withdrawals.of(accountId).isEmpty();
    }

    private RejectReason giveBack(int accountId, long withdrawalId, WithdrawalStatus status) {
        Withdrawal waiting = withdrawals.find(accountId, withdrawalId);
        if (waiting == null) {
            return accounts.exists(accountId) ? RejectReason.UNKNOWN_WITHDRAWAL : RejectReason.UNKNOWN_ACCOUNT;
        }
        withdrawals.end(waiting, status);
        long amount = waiting.amountMicros();
        ledger.post(JournalKind.WITHDRAWAL, HouseAccount.WITHDRAWALS, accountId, waiting.currency(), amount);
        funds.notePaid(accountId, waiting.currency(), amount);
        return RejectReason.NONE;
    }

    /** The bank has paid it. @param reference of the bank's entry, which is then booked once; empty without one */
    public RejectReason pay(int accountId, long withdrawalId, int bookingDay, String reference, long nowNs) {
        boolean hasEntry = !reference.isEmpty();
        if (hasEntry ? !BankEntries.isPossible(bookingDay, reference, nowNs) : bookingDay != 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        Withdrawal waiting = withdrawals.find(accountId, withdrawalId);
        if (waiting == null) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        RejectReason reason = hasEntry ? entries.check(bookingDay, reference) : RejectReason.NONE;
        if (reason == RejectReason.NONE) {
            pay(waiting, bookingDay, reference);
        }
        return reason;
    }

    /** The same without a bank's entry, if the withdrawal is of this amount. */
    public RejectReason pay(int accountId, long withdrawalId, Currency currency, long amountMicros) {
        Withdrawal waiting = withdrawals.find(accountId, withdrawalId);
        if (waiting == null || waiting.currency() != currency || waiting.amountMicros() != amountMicros) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        pay(waiting, 0, "");
        return RejectReason.NONE;
    }

    private void pay(Withdrawal waiting, int bookingDay, String reference) {
        Currency currency = waiting.currency();
        long amount = waiting.amountMicros();
        withdrawals.end(waiting, WithdrawalStatus.PAID);
        if (!reference.isEmpty()) {
            entries.book(new BankEntries.Entry(
                    waiting.accountId(), currency, -amount, waiting.withdrawalId(), bookingDay, reference));
        }
        ledger.post(JournalKind.WITHDRAWAL, HouseAccount.WITHDRAWALS, HouseAccount.BANK, currency, amount);
    }

    /** What waits to be paid in a currency: the balance of {@link HouseAccount#WITHDRAWALS}. */
    long waitingMicros(Currency currency) {
        return withdrawals.sumMicros(currency);
    }

    /** Tells an account's withdrawals that wait, and the last bank entries that are booked. @return how many rows */
    public int tellOf(int accountId) {
        return withdrawals.tellOf(accountId) + entries.tellOf(accountId);
    }

    /** Writes both. */
    public void writeTo(SnapshotWriter writer) {
        withdrawals.writeTo(writer);
        entries.writeTo(writer);
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        withdrawals.readFrom(reader);
        entries.readFrom(reader);
    }

    /** Gives later withdrawals higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        withdrawals.skipIdsThrough(id);
    }
}
