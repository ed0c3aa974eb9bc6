package org.calx.grid.state;

import java.util.Optional;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.Caller;

/** The user for whom the open transaction works. */
public final class Actor {
    private final Transactions transactions;
    private final ServiceRuntime runtime;
    private int accountId;
    private int userId;
    private Caller caller;
    private boolean isCommand;

    Actor(Transactions transactions, ServiceRuntime runtime) {
        this.transactions = transactions;
        this.runtime = runtime;
    }

    /** The person of a session, or the one who created the caller's key, directly or through other keys. */
    public void set(Caller calling) {
        set(calling.accountId(), runtime.makers().people().personOf(calling));
        caller = calling;
    }

    /** @param user 0 for none */
    public void set(int account, int user) {
        accountId = account;
        userId = user;
        caller = null;
        isCommand = false;
    }

    /** Notes that the call changes the documents that it names. */
    public void beginCommand() {
        isCommand = true;
    }

    boolean isCommand() {
        return isCommand;
    }

    /** Empty in timed work. */
    public Optional<Caller> caller() {
        return Optional.ofNullable(caller);
    }

    /** Whether an admin of the account is calling. */
    public boolean isAdmin() {
        return caller != null && runtime.makers().people().isAdmin(transactions.sql(), caller);
    }

    /** The account; 0 for none. */
    public int accountId() {
        return accountId;
    }

    /** Whether this account is calling. */
    public boolean isAccount(int account) {
        return caller != null && account == accountId;
    }

    /** The user, if it is one of this account; otherwise 0. */
    public int userOf(int account) {
        return account == accountId ? userId : 0;
    }
}
