package org.calx.operations.treasury;

import java.nio.file.Path;
import org.calx.app.bank.BankAccount;
import org.calx.model.Currency;

/**
 * An account that the clearing house can instruct: a cash account at a bank, or the loan account of a committed line.
 *
 * @param folder where its connector exchanges files
 * @param mayRecall whether the connector moves a file away before it sends it, so that a file that is still there has not been sent
 * @param lender empty for a bank
 * @param limitMicros 0 for a bank
 * @param ratePpm yearly interest, actual/360, in millionths
 */
public record Route(
        String name,
        Currency currency,
        BankAccount account,
        Path folder,
        boolean mayRecall,
        String lender,
        long limitMicros,
        long ratePpm) {

    /** Whether it is a committed line. */
    public boolean isLine() {
        return limitMicros > 0;
    }

    /** Its account in the journal: cash, or the principal owed. */
    String ledger() {
        return (isLine() ? "line:" : "bank:") + name;
    }

    /** The journal's account of the interest owed on a line. */
    String accrued() {
        return "accrued:" + name;
    }
}
