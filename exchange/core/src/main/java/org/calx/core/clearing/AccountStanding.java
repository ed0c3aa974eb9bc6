package org.calx.core.clearing;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntFunction;
import org.calx.model.Currency;
import org.calx.model.RejectReason;

/**
 * Who may not give value away. An account is in default while its equity and collateral are below zero in any currency, and so are the
 * house subaccounts of a member that is. Nothing is restricted before protocol version 12. Allocates nothing when asked.
 */
public final class AccountStanding {
    private static final int NO_MEMBER = 0;

    private final Funds funds;
    private final BitSet declared = new BitSet();
    private int[] ownerIds = {};
    private IntFunction<RejectReason> stopReason;

    AccountStanding(Funds funds) {
        this.funds = funds;
    }

    /** Applies the rules from now on. @param newStopReason what an account's status or kill switch rejects a command with */
    public void enforce(IntFunction<RejectReason> newStopReason) {
        stopReason = newStopReason;
    }

    /** Whether the rules of protocol version 12 apply. */
    public boolean isEnforced() {
        return stopReason != null;
    }

    /** Notes the member whose house subaccount this is, 0 for none. */
    public void setOwner(int accountId, int memberId) {
        if (accountId >= ownerIds.length) {
            ownerIds = Arrays.copyOf(ownerIds, 2 * accountId);
        }
        ownerIds[accountId] = memberId;
    }

    /** Sets whether operators have declared an account's default, which then lasts whatever its equity. */
    public void setDeclared(int accountId, boolean isDeclared) {
        declared.set(accountId, isDeclared);
    }

    /** Whether an existing account owes more than it has in any currency. */
    public boolean isInDebt(int accountId) {
        return owes(accountId, null);
    }

    /** The member whose house subaccount this is, or else the account itself. */
    public int ownerId(int accountId) {
        return accountId < ownerIds.length && ownerIds[accountId] != NO_MEMBER ? ownerIds[accountId] : accountId;
    }

    /** Why an existing account may not hand over positions or rights, or {@link RejectReason#NONE}. */
    public RejectReason check(int accountId) {
        RejectReason reason = isEnforced() ? stopReason.apply(accountId) : RejectReason.NONE;
        return reason == RejectReason.NONE && isInDefault(accountId) ? RejectReason.IN_DEFAULT : reason;
    }

    /** Whether an existing account is restricted, frozen or closed. */
    public boolean isFrozen(int accountId) {
        return isEnforced() && stopReason.apply(accountId) == RejectReason.ACCOUNT_FROZEN;
    }

    /** Whether an existing account is in default. */
    public boolean isInDefault(int accountId) {
        return isInDefaultBeside(accountId, null);
    }

    /** The same, without its own debt in one currency, where margin already keeps it from adding risk. */
    public boolean isInDefaultBeside(int accountId, Currency currency) {
        if (!isEnforced()) {
            return false;
        }
        int ownerId = ownerId(accountId);
        return declared.get(accountId)
                || declared.get(ownerId)
                || owes(accountId, currency)
                || ownerId != accountId && owes(ownerId, null);
    }

    private boolean owes(int accountId, Currency ignored) {
        for (int code = 0; code < Currency.count(); code++) {
            Currency currency = Currency.of(code);
            if (currency != ignored
                    && funds.equityMicros(accountId, currency) < 0
                    && debtMicros(accountId, currency) > 0) {
                return true;
            }
        }
        return false;
    }

    /** What the account owes beyond its collateral; never below zero. */
    public long debtMicros(int accountId, Currency currency) {
        return Math.max(0, -funds.coverMicros(accountId, currency));
    }
}
