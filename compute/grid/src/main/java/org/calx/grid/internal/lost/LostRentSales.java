package org.calx.grid.internal.lost;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.state.Account;
import org.calx.grid.state.Table;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.recovery.CashCommand;
import org.calx.service.internal.recovery.LostNote;

/**
 * Finds the rent that investors have collected under sales which the store has lost. Unless the finance service reports such a sale
 * again, that rent belongs to the provider. Needs a transaction.
 */
public record LostRentSales(Transactions transactions, ServiceRuntime runtime, Table<Account> accounts) {
    /** Seller, sale, investor, amount, who would have been paid without the sale, and the lease if it pays for usage. */
    private static final String NOTE = "sold_rent";

    private static final int LEASE_WORD = 6;

    private record Receipt(int investorId, long micros, long leaseId) {}

    /**
     * Logs that an investor is paid in a payee's place.
     *
     * @param leaseId the lease whose usage is paid, since equal leases pay equal amounts; 0 for a fee or damages
     */
    public void note(int sellerId, long saleId, int investorId, long micros, int payeeId, long leaseId) {
        runtime.recovery().note(transactions.sql(), NOTE, sellerId, saleId, investorId, micros, payeeId, leaseId);
    }

    /** Turns each payment for a sale that the store lacks into one to the provider. */
    public UnaryOperator<CashCommand> redirection(List<LostNote> notes) {
        Map<Receipt, Integer> payees = new HashMap<>();
        notes.stream()
                .filter(note -> NOTE.equals(note.word(0)) && isLost(note.id(1), note.number(2)))
                .forEach(note -> payees.put(new Receipt(note.id(3), note.number(4), leaseIdOf(note)), note.id(5)));
        return cash -> new CashCommand(
                cash.accountId(),
                payees.getOrDefault(
                        new Receipt(cash.toAccountId(), cash.micros(), cash.reference()),
                        payees.getOrDefault(new Receipt(cash.toAccountId(), cash.micros(), 0), cash.toAccountId())),
                cash.currency(),
                cash.micros(),
                cash.reference());
    }

    /** The notes of earlier releases name no lease. */
    private static long leaseIdOf(LostNote note) {
        return note.text().split(" ").length > LEASE_WORD ? note.number(LEASE_WORD) : 0;
    }

    private boolean isLost(int sellerId, long saleId) {
        Account seller = accounts.get(sellerId);
        return seller == null || !seller.soldRents.containsKey(saleId);
    }
}
