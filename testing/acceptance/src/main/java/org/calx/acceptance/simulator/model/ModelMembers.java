package org.calx.acceptance.simulator.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.AccountCommand;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.AccountAssigned;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;
import org.calx.model.TransferPurpose;

/** Who stands for whom and what may be paid between them, as {@code docs/rulebook/clearing-members.md} has it. A world is over within one day of its clock. */
final class ModelMembers {
    private final ModelState state;
    private final ModelMargin margin;
    private final Map<Integer, AccountAssigned> assigned;
    private final Map<Integer, Long> advancedMicros = new TreeMap<>();
    private final Map<Integer, Long> feesMicros = new TreeMap<>();

    ModelMembers(ModelState state, ModelMargin margin) {
        this.state = state;
        this.margin = margin;
        assigned = state.assigned;
    }

    RejectReason assign(AssignAccount order) {
        int id = order.accountId();
        int memberId = order.memberAccountId();
        int ownerId = margin.standing().ownerOf(id);
        boolean leavesOwner = ownerId != id && (memberId != ownerId || order.segregation() != Segregation.HOUSE);
        if (leavesOwner && margin.standing().keeps(ownerId, 0)) {
            return RejectReason.IN_DEFAULT;
        }
        boolean hasAccounts = assigned.keySet().stream().anyMatch(other -> memberOf(other) == id);
        if (id == memberId || hasAccounts || memberOf(memberId) != memberId) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (kind(id) != Segregation.HOUSE && order.segregation() == Segregation.HOUSE) {
            return RejectReason.CLIENT_MONEY;
        }
        if (memberOf(id) != memberId) {
            advancedMicros.remove(id);
            feesMicros.remove(id);
        }
        assigned.put(id, new AccountAssigned(id, memberId, order.segregation(), order.dailyFeeMicros()));
        state.say(assigned.get(id));
        return RejectReason.NONE;
    }

    int memberOf(int accountId) {
        return assigned.containsKey(accountId) ? assigned.get(accountId).memberAccountId() : accountId;
    }

    private Segregation kind(int accountId) {
        return assigned.containsKey(accountId) ? assigned.get(accountId).segregation() : Segregation.HOUSE;
    }

    /** Whether what goes from the first to the second goes from a client to its member's house. */
    boolean isToHouse(int fromId, int toId) {
        return memberOf(fromId) == memberOf(toId)
                && kind(fromId) != Segregation.HOUSE
                && kind(toId) == Segregation.HOUSE;
    }

    RejectReason transfer(AccountCommand.Transfer transfer) {
        int fromId = transfer.fromId();
        int toId = transfer.toId();
        if (state.isStoppedFromPaying(fromId) || state.isStoppedFromPaying(transfer.accountId())) {
            return RejectReason.KILL_SWITCH;
        }
        boolean cures = kind(fromId) == Segregation.HOUSE
                && (kind(toId) == Segregation.HOUSE || transfer.micros() <= -margin.equityMicros(toId, Currency.USD));
        if (!cures && margin.standing().keeps(fromId, transfer.micros())) {
            return RejectReason.IN_DEFAULT;
        }
        boolean paysDebt = cures && transfer.micros() <= -margin.equityMicros(toId, Currency.USD);
        if (!paysDebt && margin.standing().isUnpaid(fromId, transfer.micros())) {
            return RejectReason.DEFAULT_OPEN;
        }
        if (transfer.micros() <= 0 || fromId == toId) {
            return RejectReason.INVALID_PARAMETER;
        }
        boolean mayOrder = transfer.accountId() == fromId || transfer.accountId() == memberOf(fromId);
        if (!mayOrder || memberOf(fromId) != memberOf(toId)) {
            return RejectReason.NOT_SAME_MEMBER;
        }
        boolean isFee = transfer.purpose() == TransferPurpose.FEES;
        boolean isAdvance = !isFee && transfer.purpose() != TransferPurpose.OTHER;
        boolean isAllowed = kind(fromId) == Segregation.HOUSE
                || kind(fromId) == Segregation.GROSS_OMNIBUS && kind(toId) == Segregation.GROSS_OMNIBUS
                || isToHouse(fromId, toId)
                        && isFee
                        && feesMicros.getOrDefault(fromId, 0L) + transfer.micros()
                                <= assigned.get(fromId).dailyFeeMicros()
                || isToHouse(fromId, toId) && isAdvance && transfer.micros() <= advancedMicros.getOrDefault(fromId, 0L);
        boolean settles = state.clientsMaySettle
                && transfer.accountId() == fromId
                && isToHouse(fromId, toId)
                && transfer.purpose() == TransferPurpose.SETTLEMENT;
        if (!isAllowed && !settles) {
            return RejectReason.CLIENT_MONEY;
        }
        if (transfer.micros() > margin.withdrawableMicros(fromId, Currency.USD)) {
            return RejectReason.INSUFFICIENT_CASH;
        }
        if (isFee && isToHouse(fromId, toId)) {
            feesMicros.merge(fromId, transfer.micros(), Long::sum);
        }
        if (settles) {
            advancedMicros.computeIfPresent(fromId, (_, owed) -> owed - Math.clamp(owed, 0, transfer.micros()));
        }
        pay(
                isFee ? JournalKind.COMMISSION : JournalKind.TRANSFER,
                fromId,
                toId,
                transfer.micros(),
                isAdvance && !settles);
        return RejectReason.NONE;
    }

    private void pay(JournalKind kind, int fromId, int toId, long micros, boolean isAdvance) {
        if (isAdvance && isToHouse(fromId, toId)) {
            advancedMicros.merge(fromId, -micros, Long::sum);
        } else if (isAdvance && isToHouse(toId, fromId)) {
            advancedMicros.merge(toId, micros, Long::sum);
        }
        state.say(state.money.move(kind, fromId, toId, Currency.USD, micros));
    }

    /** A member pays all that one of its accounts owes; for a member its subaccounts pay what they have free, and its clients nothing. */
    void guarantee(int debtorId) {
        if (memberOf(debtorId) != debtorId) {
            pay(JournalKind.MEMBER_GUARANTEE, memberOf(debtorId), debtorId, owedMicros(debtorId), true);
        }
        for (int id : assigned.keySet()) {
            if (memberOf(id) == debtorId && kind(id) == Segregation.HOUSE) {
                long micros = Math.clamp(margin.freeMicros(id, Currency.USD), 0, owedMicros(debtorId));
                pay(JournalKind.MEMBER_GUARANTEE, id, debtorId, micros, true);
            }
        }
    }

    /** A payment in a default, which the payer cannot refuse. */
    void settle(int payerId, int debtorId, long micros) {
        pay(
                kind(payerId) == Segregation.HOUSE ? JournalKind.MEMBER_GUARANTEE : JournalKind.TRANSFER,
                payerId,
                debtorId,
                micros,
                true);
    }

    /** A member's house subaccounts, or its clients. */
    List<Integer> accountsOf(int memberId, boolean ofHouse) {
        return assigned.keySet().stream()
                .filter(id -> memberOf(id) == memberId && kind(id) == Segregation.HOUSE == ofHouse)
                .toList();
    }

    /** What a client could repay of its member's advances now. */
    long repayableMicros(int clientId) {
        return Math.max(
                0, Math.min(advancedMicros.getOrDefault(clientId, 0L), margin.freeMicros(clientId, Currency.USD)));
    }

    private long owedMicros(int accountId) {
        return Math.max(0, -margin.equityMicros(accountId, Currency.USD));
    }

    boolean isTrue(ExchangeEvent row) {
        return assigned.containsValue(row);
    }
}
