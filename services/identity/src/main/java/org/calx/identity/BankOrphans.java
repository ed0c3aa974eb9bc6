package org.calx.identity;

import org.calx.service.account.Made;
import org.calx.service.account.Orphans;
import org.calx.service.method.Caller;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;

/** Blocks the bank accounts of a person who has left. That covers removed ones, because withdrawals to them may be pending. */
record BankOrphans(Context context, BankAccounts bankAccounts) implements Orphans {
    static final String KIND = "bank_account";

    @Override
    public String label(Transaction sql, Made thing) {
        return bankAccounts.address(sql, thing.id()).orElse("");
    }

    /** It stays payable if only a key has ended, or the account has closed: the operator may still have to pay that out. */
    @Override
    public boolean hold(Transaction sql, Made thing) {
        return context.runtime.makers().people().hasLeft(sql, thing.accountId(), thing.personId())
                && sql.update("UPDATE bank_account SET is_blocked = TRUE WHERE id = ?", thing.id()) > 0;
    }

    @Override
    public void keep(Transaction sql, Made thing, Caller admin) {
        // The leaver may know the secret of a key that the account shares.
        if (admin.personId() == 0) {
            throw ServiceErrors.NOT_ALLOWED.because("an API key cannot keep a bank account; sign in as an admin");
        }
        sql.update("UPDATE bank_account SET is_blocked = FALSE WHERE id = ?", thing.id());
    }

    @Override
    public void end(Transaction sql, Made thing) {
        sql.update("UPDATE bank_account SET registered = FALSE WHERE id = ?", thing.id());
        new Revocations(context).bankAccountRemoved(sql, thing.id());
    }
}
