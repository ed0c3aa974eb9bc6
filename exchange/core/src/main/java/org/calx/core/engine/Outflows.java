package org.calx.core.engine;

import org.calx.core.clearing.AccountStanding;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.member.Members;
import org.calx.model.AccountStatus;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.CollateralOrder.WithdrawCollateral;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;
import org.calx.model.Privilege;
import org.calx.model.PrivilegeSet;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;

/**
 * The one check of every path on which money leaves its owner, from protocol version 12. The owner of a house subaccount is its member.
 * Unknown accounts and invalid fields pass, and are rejected by the command itself.
 */
record Outflows(Venue venue) {
    /** Why an operator's command may not run, or {@link RejectReason#NONE}. */
    RejectReason check(OperatorCommand command) {
        if (!standing().isEnforced()) {
            return RejectReason.NONE;
        }
        return switch (command) {
            case OperatorCommand.Withdraw c -> check(c.accountId(), c.currency(), c.amountMicros());
            case WithdrawCollateral c -> check(c.accountId(), null, 0);
            case OperatorCommand.SettleWithdrawal c when isRelease(c) -> checkDebts(c.accountId(), null, 0);
            case AssignAccount c -> checkAssignment(c);
            case OperatorCommand.BustTrade c ->
                checkOpen(c.trade().buyerAccountId(), c.trade().sellerAccountId());
            case OperatorCommand.AdjustTrade c ->
                checkOpen(c.trade().buyerAccountId(), c.trade().sellerAccountId());
            default -> RejectReason.NONE;
        };
    }

    /** What a bank can pay of an amount: from protocol version 14, its whole minor units. */
    long payableMicros(Currency currency, long amountMicros) {
        return venue.protocol.has(ProtocolVersion.KEPT_PROMISES) && currency != null && amountMicros > 0
                ? currency.floorToMinorUnit(amountMicros)
                : amountMicros;
    }

    /** Why the status or kill switch of its account forbids a payout, or {@link RejectReason#NONE}. */
    RejectReason checkPayoutStatus(OperatorCommand.SettleWithdrawal command) {
        return isRelease(command) ? venue.access.checkMoneyOut(command.accountId(), null, 0) : RejectReason.NONE;
    }

    /** A bank's entry shows that the money has left already, so the ledger must follow it. */
    private boolean isRelease(OperatorCommand.SettleWithdrawal command) {
        return standing().isEnforced()
                && command.paid()
                && command.bankReference().isEmpty()
                && venue.accounts.exists(command.accountId())
                && venue.clearing.payments().isPending(command.accountId(), command.withdrawalId());
    }

    /** A house subaccount that goes to another member, or becomes a client, takes its owner's money with it. */
    private RejectReason checkAssignment(AssignAccount command) {
        int accountId = command.accountId();
        RejectReason reason = checkOpen(accountId, command.memberAccountId());
        if (reason != RejectReason.NONE || !venue.accounts.exists(accountId)) {
            return reason;
        }
        int ownerId = standing().ownerId(accountId);
        boolean staysOwn = ownerId == command.memberAccountId() && command.segregation() == Segregation.HOUSE;
        return ownerId == accountId || staysOwn ? RejectReason.NONE : check(ownerId, null, 0);
    }

    /** Whether a service's payment goes to the venue's fees, as it may from protocol version 13. */
    boolean isFee(int toAccountId) {
        return toAccountId == HouseAccount.FEES && venue.protocol.has(ProtocolVersion.THIN_VENUE);
    }

    /** A closed account can take on nothing, because it can neither deposit nor trade. */
    RejectReason checkOpen(int accountId, int otherId) {
        boolean isAnyClosed = venue.access.status(accountId) == AccountStatus.CLOSED
                || venue.access.status(otherId) == AccountStatus.CLOSED;
        return isAnyClosed && standing().isEnforced() ? RejectReason.ACCOUNT_FROZEN : RejectReason.NONE;
    }

    /** Cash may move inside a member's house, and to an account up to its debt: that is how a default is cured. */
    RejectReason checkTransfer(int fromId, int toId, Currency currency, long amountMicros) {
        if (!standing().isEnforced()
                || currency == null
                || !venue.accounts.exists(fromId)
                || !venue.accounts.exists(toId)) {
            return RejectReason.NONE;
        }
        Members members = venue.house.members;
        boolean staysOwn = !members.isClient(fromId)
                && (!members.isClient(toId) || amountMicros <= -venue.clearing.equityMicros(toId, currency));
        if (staysOwn
                && amountMicros > -venue.clearing.equityMicros(toId, currency)
                && takesUnpaidGains(fromId, currency, amountMicros)) {
            return RejectReason.DEFAULT_OPEN;
        }
        return staysOwn ? checkInterest(fromId, currency, amountMicros) : check(fromId, currency, amountMicros);
    }

    /** Why cash may not leave an account. @param currency null where no cash of the account moves */
    RejectReason check(int accountId, Currency currency, long amountMicros) {
        boolean isHeld = standing().isEnforced()
                && venue.accounts.exists(accountId)
                && venue.access.isHeld(standing().ownerId(accountId));
        return isHeld ? RejectReason.ACCOUNT_FROZEN : checkDebts(accountId, currency, amountMicros);
    }

    /** The same whatever the status. */
    RejectReason checkDebts(int accountId, Currency currency, long amountMicros) {
        if (!standing().isEnforced() || !venue.accounts.exists(accountId)) {
            return RejectReason.NONE;
        }
        return standing().isInDefault(accountId)
                ? RejectReason.IN_DEFAULT
                : checkRetained(accountId, currency, amountMicros);
    }

    /** Whether a service may take a declared defaulter's cash for its creditors, which needs no allowance. The clearing house ranks first. */
    boolean mayCollect(int serviceId, int accountId, Currency currency, long amountMicros) {
        PrivilegeSet granted = venue.senders.grants().of(serviceId);
        return venue.house.declared.has(accountId)
                && granted != null
                && granted.contains(Privilege.COLLECT_DEBTS)
                && !standing().isInDebt(accountId)
                && venue.house.declared.unrecoveredMicros(accountId, currency) == 0
                && checkRetained(accountId, currency, amountMicros) == RejectReason.NONE;
    }

    private RejectReason checkRetained(int accountId, Currency currency, long amountMicros) {
        int ownerId = standing().ownerId(accountId);
        for (Currency each : Currency.values()) {
            long leavingMicros = each == currency && ownerId == accountId ? Math.max(0, amountMicros) : 0;
            long guaranteedMicros = guaranteedMicros(ownerId, each);
            if (guaranteedMicros > 0
                    && venue.clearing.transfers().freeMicros(ownerId, each) - leavingMicros < guaranteedMicros) {
                return RejectReason.IN_DEFAULT;
            }
        }
        return takesUnpaidGains(accountId, currency, amountMicros)
                ? RejectReason.DEFAULT_OPEN
                : checkInterest(accountId, currency, amountMicros);
    }

    /** Settled gains stay as far as the losses behind them are unpaid and exceed the house's capital. */
    private boolean takesUnpaidGains(int accountId, Currency currency, long amountMicros) {
        if (currency == null || amountMicros <= 0) {
            return false;
        }
        long unpaidMicros = venue.clearing.variation().unpaidGainsMicros(accountId, currency);
        return unpaidMicros > 0
                && amountMicros > venue.clearing.transfers().withdrawableMicros(accountId, currency) - unpaidMicros;
    }

    /** The debts of a member's accounts, which its free cash must cover. */
    private long guaranteedMicros(int memberId, Currency currency) {
        long sum = 0;
        for (int accountId : venue.house.members.accountsOf(memberId)) {
            sum = Math.addExact(sum, standing().debtMicros(accountId, currency));
        }
        return sum;
    }

    /** Negative interest is owed from the first step of its payment, whichever step books it. */
    private RejectReason checkInterest(int accountId, Currency currency, long amountMicros) {
        long chargeMicros = currency == null ? 0 : -venue.interest.pendingMicros(accountId, currency);
        return chargeMicros > 0
                        && amountMicros > venue.clearing.transfers().freeMicros(accountId, currency) - chargeMicros
                ? RejectReason.INSUFFICIENT_CASH
                : RejectReason.NONE;
    }

    private AccountStanding standing() {
        return venue.clearing.transfers().standing();
    }
}
