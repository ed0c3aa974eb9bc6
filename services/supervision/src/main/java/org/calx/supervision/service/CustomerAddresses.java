package org.calx.supervision.service;

import java.util.List;
import org.calx.service.store.Transaction;

/** Every postal address that a customer has declared, for screening. */
final class CustomerAddresses {
    static final String TABLE = """
        CREATE TABLE customer_address (account INTEGER NOT NULL, place INTEGER NOT NULL, address TEXT NOT NULL, PRIMARY KEY (account, place));
        """;

    private CustomerAddresses() {}

    static void add(Transaction transaction, int accountId, String address) {
        List<String> known = of(transaction, accountId);
        if (!known.contains(address)) {
            transaction.update(
                    "INSERT INTO customer_address VALUES (?, ?, ?)",
                    accountId,
                    known.size(),
                    PersonalColumns.ADDRESS.seal(transaction, address, accountId, known.size()));
        }
    }

    static List<String> of(Transaction transaction, int accountId) {
        return transaction.query(
                "SELECT place, address FROM customer_address WHERE account = ? ORDER BY place",
                row -> PersonalColumns.ADDRESS.open(transaction, row.getString(2), accountId, row.getInt(1)),
                accountId);
    }

    static void erase(Transaction transaction, int accountId) {
        transaction.update("DELETE FROM customer_address WHERE account = ?", accountId);
    }
}
