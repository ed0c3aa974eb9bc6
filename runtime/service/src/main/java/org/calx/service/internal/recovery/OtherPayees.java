package org.calx.service.internal.recovery;

import java.util.List;
import org.calx.model.Currency;
import org.calx.service.internal.recovery.RecoveryApi.ItemState;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Lost payments that a booked deal may repeat to another payee, since the store has lost their sale too. The payer must pay only once.
 * Another service knows whether that sale stands, so what is left between the two payees becomes an item of its own.
 *
 * @param item that of the deal's payments
 */
record OtherPayees(Transaction sql, OpenItem item) {
    private static final String KEY_START = "payees-";

    /** Less than this is the rounding of a payment that was repeated in other parts. */
    private static final long MIN_DEBT_MICROS = Currency.MICROS / 100;

    /**
     * A payment that counts for either of two payees.
     *
     * @param paid as the ledger has it once it is booked, less what has counted for the other payee
     */
    record Choice(CashCommand paid, int otherPayeeId) {
        CashCommand other(long micros) {
            return new CashCommand(paid.accountId(), otherPayeeId, paid.currency(), micros, paid.reference());
        }
    }

    /** Returns the key under which the log names an item's corrections. Those between two payees belong to the deal that has paid. */
    static String loggedKey(OpenItem item) {
        return item.key().startsWith(KEY_START) ? item.difference.deal() : item.key();
    }

    /** Lets such payments count for a command, as far as the lost payments to its own payee do not cover it. */
    void cover(CashCommand command) {
        DealBalances balances = new DealBalances(sql, item.key());
        for (Choice choice : List.copyOf(item.payeeChoices)) {
            if (choice.other(command.micros()).equals(command)) {
                long lackMicros = command.micros() - balances.micros(command);
                long micros = Math.clamp(Math.min(lackMicros, balances.micros(choice.paid)), 0, choice.paid.micros());
                balances.add(choice.paid.withMicros(-micros));
                balances.add(choice.other(micros));
                use(choice, micros);
            }
        }
    }

    /** Takes a lost payment that the service itself has counted for another payee. */
    void onCounted(CashCommand counted) {
        long leftMicros = counted.micros();
        for (Choice choice : List.copyOf(item.payeeChoices)) {
            if (choice.paid.withMicros(counted.micros()).equals(counted)) {
                long micros = Math.clamp(leftMicros, 0, choice.paid.micros());
                leftMicros -= micros;
                use(choice, micros);
            }
        }
    }

    private void use(Choice choice, long micros) {
        CashCommand paid = choice.paid;
        if (micros > 0) {
            item.payeeChoices.set(
                    item.payeeChoices.indexOf(choice),
                    new Choice(paid.withMicros(paid.micros() - micros), choice.otherPayeeId));
            new OpenItems(sql).save(item);
            report(new CashCommand(choice.otherPayeeId, paid.toAccountId(), paid.currency(), micros, paid.reference()));
        }
    }

    /** The ledger stands as if the store's payee had passed the cash on, so reversing that payment settles it. */
    private void report(CashCommand passed) {
        long micros = passed.micros() - takeRepaid(passed);
        if (micros < MIN_DEBT_MICROS) {
            return;
        }
        String key = KEY_START + passed.accountId() + "-" + passed.toAccountId() + " " + passed.reference();
        DealBalances debt = new DealBalances(sql, key);
        debt.add(passed.held().withMicros(micros));
        debt.add(passed.withMicros(micros));
        String amount = new Money(debt.micros(passed)) + " " + passed.currency();
        OpenItems items = new OpenItems(sql);
        OpenItem opened = items.report(Difference.of(
                        Recovery.PAYMENTS,
                        item.difference.deal(),
                        "account " + passed.toAccountId() + " has received " + amount
                                + " that the store counts as paid to account " + passed.accountId()
                                + ", because it had lost a sale of rent",
                        passed.toAccountId(),
                        passed.accountId())
                .withKey(key)
                .withRemedies(null, "the cash goes back to where the store has it"));
        opened.decision = null;
        opened.step = null;
        items.move(opened, ItemState.OPEN);
    }

    /** If the store has gone back twice, the deal's lost payments may include that reversal. */
    private long takeRepaid(CashCommand passed) {
        DealBalances balances = new DealBalances(sql, item.key());
        CashCommand back = new CashCommand(passed.toAccountId(), passed.accountId(), passed.currency(), 0, 0);
        long micros = Math.clamp(balances.micros(back), 0, passed.micros());
        balances.add(back.held().withMicros(-micros));
        balances.add(back.withMicros(-micros));
        return micros;
    }
}
