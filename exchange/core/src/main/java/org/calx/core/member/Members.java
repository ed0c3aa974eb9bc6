package org.calx.core.member;

import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.contract.NumericBounds;
import org.calx.core.reference.AccountRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;
import org.calx.model.TransferPurpose;

/** Which member stands for which account, and what may be paid between them. An account that is assigned to none is its own member. */
public final class Members {

    private final ClearingTables tables;
    private final Map<Integer, AssignAccount> assigned = new TreeMap<>();
    private final Map<Integer, SortedSet<Integer>> byMember = new TreeMap<>();
    private final AccountRows<Claim> claims = new AccountRows<>();

    /** Cash that is to move. */
    public record Transfer(int fromId, int toId, long amountMicros, Currency currency, TransferPurpose purpose) {}

    /** What a member has advanced to a client, and has taken as fees on one day. */
    private record Claim(int clientId, Currency currency, long advancedMicros, int feeDay, long feeMicros) {}

    public Members(ClearingTables tables) {
        this.tables = tables;
    }

    /** Assigns an account, or takes a client's to another member, to whom it owes nothing. */
    public RejectReason assign(AssignAccount order) {
        int accountId = order.accountId();
        int memberId = order.memberAccountId();
        if (order.segregation() == null
                || !NumericBounds.isWithin(order.dailyFeeMicros(), 0, NumericBounds.MAX_CASH_MICROS)
                || accountId == memberId
                || assigned.containsKey(memberId)
                || assigned.values().stream().anyMatch(other -> other.memberAccountId() == accountId)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!tables.accounts().exists(accountId) || !tables.accounts().exists(memberId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (isClient(accountId) && order.segregation() == Segregation.HOUSE) {
            return RejectReason.CLIENT_MONEY;
        }
        if (memberOf(accountId) != memberId) {
            claims.all().removeIf(claim -> claim.clientId == accountId);
        }
        index(order);
        tellOf(accountId);
        return RejectReason.NONE;
    }

    private void index(AssignAccount row) {
        AssignAccount before = assigned.put(row.accountId(), row);
        if (before != null) {
            byMember.get(before.memberAccountId()).remove(row.accountId());
        }
        byMember.computeIfAbsent(row.memberAccountId(), _ -> new TreeSet<>()).add(row.accountId());
        tables.standing().setOwner(row.accountId(), row.segregation() == Segregation.HOUSE ? row.memberAccountId() : 0);
    }

    /** The subaccounts and clients that a member guarantees, by id. */
    public SortedSet<Integer> accountsOf(int memberId) {
        return Collections.unmodifiableSortedSet(byMember.getOrDefault(memberId, Collections.emptySortedSet()));
    }

    /** What a client has to repay to its member; never below zero. */
    public long advancedMicros(int clientId, Currency currency) {
        Claim claim = claims.get(clientId, currency.ordinal());
        return claim == null ? 0 : Math.max(0, claim.advancedMicros);
    }

    /** The account's member, or the account itself if it has none. */
    public int memberOf(int accountId) {
        return assigned.containsKey(accountId) ? assigned.get(accountId).memberAccountId() : accountId;
    }

    private Segregation segregation(int accountId) {
        return assigned.containsKey(accountId) ? assigned.get(accountId).segregation() : Segregation.HOUSE;
    }

    /** Whether the account holds a client's money. */
    public boolean isClient(int accountId) {
        return segregation(accountId) != Segregation.HOUSE;
    }

    /** Whether the first is a client of the member whose own the second is. */
    boolean isClientOf(int accountId, int houseId) {
        return isClient(accountId) && !isClient(houseId) && memberOf(accountId) == memberOf(houseId);
    }

    /** Moves cash that the payer could withdraw, or says why not. @param actorId who orders it */
    public RejectReason transfer(int actorId, Transfer transfer) {
        return transfer(actorId, transfer, false);
    }

    /**
     * Moves cash that the payer could withdraw, or says why not.
     *
     * @param clientsMaySettle whether a client may itself pay its member more than the advances, as from protocol version 15
     */
    public RejectReason transfer(int actorId, Transfer transfer, boolean clientsMaySettle) {
        boolean settles = clientsMaySettle
                && actorId == transfer.fromId
                && transfer.purpose == TransferPurpose.SETTLEMENT
                && isClientOf(actorId, transfer.toId);
        RejectReason reason = check(actorId, transfer, settles);
        if (reason == RejectReason.NONE) {
            if (settles) {
                // What exceeds the advances must not offset later ones.
                long excessMicros = Math.max(0, transfer.amountMicros - advancedMicros(actorId, transfer.currency));
                keep(claim(actorId, transfer.currency, excessMicros, 0));
            }
            pay(transfer.purpose == TransferPurpose.FEES ? JournalKind.COMMISSION : JournalKind.TRANSFER, transfer);
        }
        return reason;
    }

    private RejectReason check(int actorId, Transfer transfer, boolean settles) {
        int fromId = transfer.fromId;
        if (transfer.amountMicros < 1
                || transfer.currency == null
                || transfer.purpose == null
                || fromId == transfer.toId) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!tables.accounts().exists(fromId) || !tables.accounts().exists(transfer.toId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (memberOf(fromId) != memberOf(transfer.toId) || actorId != fromId && actorId != memberOf(fromId)) {
            return RejectReason.NOT_SAME_MEMBER;
        }
        if (isClient(fromId) && !settles && transfer.amountMicros > mostOfClientMicros(transfer)) {
            return RejectReason.CLIENT_MONEY;
        }
        return transfer.amountMicros > tables.transfers().withdrawableMicros(fromId, transfer.currency)
                ? RejectReason.INSUFFICIENT_CASH
                : RejectReason.NONE;
    }

    private long mostOfClientMicros(Transfer transfer) {
        if (isClient(transfer.toId)) {
            boolean isPool = segregation(transfer.fromId) == Segregation.GROSS_OMNIBUS
                    && segregation(transfer.toId) == Segregation.GROSS_OMNIBUS;
            return isPool ? Long.MAX_VALUE : 0;
        }
        Claim claim = claim(transfer.fromId, transfer.currency, 0, 0);
        return switch (transfer.purpose) {
            case FEES -> assigned.get(transfer.fromId).dailyFeeMicros() - claim.feeMicros;
            case MARGIN, SETTLEMENT -> claim.advancedMicros;
            case OTHER -> 0;
        };
    }

    /** Today's claim on a client, with so much more. */
    private Claim claim(int clientId, Currency currency, long advancedMicros, long feeMicros) {
        Claim old = claims.get(clientId, currency.ordinal());
        return new Claim(
                clientId,
                currency,
                Math.addExact(advancedMicros, old == null ? 0 : old.advancedMicros),
                tables.today(),
                feeMicros + (old == null || old.feeDay != tables.today() ? 0 : old.feeMicros));
    }

    private void keep(Claim claim) {
        claims.put(claim.clientId, claim.currency.ordinal(), claim);
    }

    private void pay(JournalKind kind, Transfer transfer) {
        long micros = transfer.amountMicros;
        boolean isAdvance =
                transfer.purpose == TransferPurpose.MARGIN || transfer.purpose == TransferPurpose.SETTLEMENT;
        if (isClientOf(transfer.fromId, transfer.toId)) {
            keep(claim(transfer.fromId, transfer.currency, isAdvance ? -micros : 0, isAdvance ? 0 : micros));
        } else if (isAdvance && isClientOf(transfer.toId, transfer.fromId)) {
            keep(claim(transfer.toId, transfer.currency, micros, 0));
        }
        tables.transfers().pay(kind, transfer.fromId, transfer.toId, transfer.currency, micros);
    }

    /** Has what an account owes paid by its member, who may then owe it himself; what a member owes, by the free cash of his own subaccounts. */
    public void guarantee(int accountId, Currency currency) {
        for (AssignAccount row : assigned.values()) {
            if (row.accountId() == accountId) {
                cover(row.memberAccountId(), accountId, currency, Long.MAX_VALUE);
            } else if (row.memberAccountId() == accountId && row.segregation() == Segregation.HOUSE) {
                cover(row.accountId(), accountId, currency, tables.transfers().freeMicros(row.accountId(), currency));
            }
        }
    }

    private void cover(int payerId, int debtorId, Currency currency, long mostMicros) {
        long micros = Math.clamp(-tables.clearing().equityMicros(debtorId, currency), 0, mostMicros);
        payInDefault(payerId, debtorId, currency, micros);
    }

    /** Moves cash between accounts of one member, whatever the payer has. Between a client and the house it counts as an advance or repays one. */
    public void payInDefault(int payerId, int debtorId, Currency currency, long micros) {
        pay(
                isClient(payerId) ? JournalKind.TRANSFER : JournalKind.MEMBER_GUARANTEE,
                new Transfer(payerId, debtorId, micros, currency, TransferPurpose.SETTLEMENT));
    }

    /** Tells the account's member, if it has one. @return how many events */
    public int tellOf(int accountId) {
        AssignAccount row = assigned.isEmpty() ? null : assigned.get(accountId);
        if (row == null) {
            return 0;
        }
        tables.events().accountAssigned(accountId, row.memberAccountId(), row.segregation(), row.dailyFeeMicros());
        return 1;
    }

    /** Writes assignments and claims. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("members");
        ClearingRows.writeAll(writer, assigned.values());
        writer.writeInt(claims.all().size());
        for (Claim claim : claims.all()) {
            writer.writeInt(claim.clientId);
            writer.writeInt(claim.currency.ordinal());
            writer.writeLong(claim.advancedMicros);
            writer.writeInt(claim.feeDay);
            writer.writeLong(claim.feeMicros);
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("members");
        ClearingRows.readAll(reader, AssignAccount.class, this::index);
        for (int left = reader.readInt(); left > 0; left--) {
            keep(new Claim(
                    reader.readInt(),
                    Currency.of(reader.readInt()),
                    reader.readLong(),
                    reader.readInt(),
                    reader.readLong()));
        }
    }
}
