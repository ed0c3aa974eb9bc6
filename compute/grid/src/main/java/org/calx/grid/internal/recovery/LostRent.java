package org.calx.grid.internal.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.internal.lost.LostLease;
import org.calx.grid.internal.lost.LostLeases;
import org.calx.grid.internal.money.GridEntryType;
import org.calx.grid.internal.state.CardCredit;
import org.calx.grid.internal.state.GridClock;
import org.calx.grid.internal.state.Tenancies;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.money.Settlement;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.Timeline;
import org.calx.service.internal.recovery.CashCommand;
import org.calx.service.internal.recovery.LostMove;

/** Stores a lost lease again as one that has ended, and settles it as any other, with bill, commission and tax. */
record LostRent(
        Transactions transactions,
        GridClock clock,
        Table<Cluster> clusters,
        Tenancies tenancies,
        CardCredit cardCredit,
        Settlement settlement,
        LostLeases lostLeases) {
    private static final Set<String> CHARGE_TYPES =
            Set.of(GridEntryType.USAGE.word(), GridEntryType.RELEASE_FEE.word());

    /**
     * Pays the delivered hours from the lease's lost holds, and returns the rest. Its item stays open if that cash cannot be told from other cash.
     *
     * @return the movements that the lease now counts as its own
     */
    List<LostMove> book(LostLease lost, List<LostMove> moves) {
        Timeline delivered = lost.delivered();
        if (delivered.steps.isEmpty()) {
            lostLeases.close(lost, "no hours were reported");
            return List.of();
        }
        List<LostMove> rent = moves.stream()
                .filter(move -> move.cash().accountId() == lost.terms.buyer()
                        || cardCredit.isCardAccount(move.cash().accountId()))
                .toList();
        List<LostMove> own = new ArrayList<>(rent.stream()
                .filter(move -> !isPayment(move.cash()) && !isBuyersSoldRent(lost, move))
                .toList());
        long heldMicros = own.stream()
                .map(LostMove::cash)
                .mapToLong(cash -> cash.isHold() ? cash.micros() : -cash.micros())
                .sum();
        if (lost.hasMoved
                || heldMicros < lost.feeMicros
                || !isOnlyRent(lost, rent)
                || clusters.find(lost.clusterId).isEmpty()) {
            return List.of();
        }
        int payerId = rent.getFirst().cash().accountId();
        long lastPaymentId = transactions.sql().number("SELECT MAX(id) FROM calx_payment");
        Lease lease = rebuild(lost, delivered);
        settlement.journal.leases().finishHold(lease, payerId, heldMicros);
        if (payerId != lease.accountId) {
            cardCredit.adoptHold(lease, heldMicros);
        }
        if (lost.feeMicros > 0) {
            settlement.payFee(lease, lost.feeMicros, lease.endS, lease.endS);
        }
        long nextS = clock.nowS();
        while (lease.isOpen() && nextS <= clock.nowS()) {
            nextS = settlement.advance(lease);
        }
        own.addAll(shiftPayees(rent, lastPaymentId));
        lostLeases.close(lost, "it is billed with " + Amounts.decimal(lease.billedMicros));
        return own;
    }

    private static boolean isPayment(CashCommand cash) {
        return !cash.isHold() && !cash.isRelease();
    }

    /** A buyer who has bought its provider's rent pays that to itself. The log shows a release, but the hours still cost that cash. */
    private static boolean isBuyersSoldRent(LostLease lost, LostMove move) {
        return move.cash().isRelease()
                && move.cash().accountId() == lost.terms.buyer()
                && lost.terms.buyer() != lost.terms.payee()
                && move.entry()
                        .filter(entry -> CHARGE_TYPES.contains(entry.type()))
                        .isPresent();
    }

    /** Whether one account has paid, and the log explains each of its holds. */
    private static boolean isOnlyRent(LostLease lost, List<LostMove> rent) {
        return rent.stream().map(move -> move.cash().accountId()).distinct().count() == 1
                && rent.stream()
                        .map(LostMove::cash)
                        .filter(CashCommand::isHold)
                        .map(CashCommand::micros)
                        .toList()
                        .equals(lost.holdsMicros);
    }

    private Lease rebuild(LostLease lost, Timeline delivered) {
        Lease lease = new Lease();
        lease.id = lost.id;
        lease.accountId = lost.terms.buyer();
        lease.clusterId = lost.clusterId;
        lease.seller = clusters.require(lost.clusterId).accountId;
        lease.model = lost.terms.model();
        lease.units = lost.terms.units();
        lease.tier = lost.terms.tier();
        lease.grade = lost.terms.grade();
        lease.includeTax(lost.taxBps);
        long startS = delivered.steps.firstKey();
        lease.begin(
                startS,
                delivered.steps.lastKey(),
                lost.pricesMicros.floorEntry(startS).getValue());
        lease.pricesMicros.putAll(lost.pricesMicros.subMap(startS, lease.endS));
        // The operator's decision takes the place of the dispute window.
        lease.acceptUsage();
        Placement placement = new Placement();
        placement.clusterId = lost.clusterId;
        placement.nodeName = "recovered";
        placement.payee = lost.terms.payee();
        placement.units = lease.units;
        placement.fromS = startS;
        placement.toS = lease.endS;
        placement.completeS = lease.endS;
        placement.usage = delivered;
        lease.placements.add(placement);
        tenancies.bookings().attach(tenancies.leases().add(lease));
        tenancies.states().move(lease, LeaseState.RESERVED);
        tenancies.states().move(lease, LeaseState.ENDED);
        tenancies.states().note(lease, "rebuilt from the log and its provider's reports, after the venue lost data");
        return lease;
    }

    /**
     * Counts what one payee has got too much as paid to another. Commission and tax round differently in one charge than in many, and the
     * buyer must not pay that difference on top.
     */
    private List<LostMove> shiftPayees(List<LostMove> rent, long lastPaymentId) {
        CashCommand first = rent.getFirst().cash();
        Map<Integer, Long> excessMicros = new TreeMap<>();
        rent.stream()
                .map(LostMove::cash)
                .filter(LostRent::isPayment)
                .forEach(paid -> excessMicros.merge(paid.toAccountId(), paid.micros(), Long::sum));
        transactions
                .sql()
                .query(
                        "SELECT to_account, micros FROM calx_payment WHERE id > ? AND step = 'PAY' AND account = ? AND to_account <> account",
                        row -> Map.entry(row.getInt(1), row.getLong(2)),
                        lastPaymentId,
                        first.accountId())
                .forEach(due -> excessMicros.merge(due.getKey(), -due.getValue(), Long::sum));
        long overMicros = excessMicros.values().stream()
                .mapToLong(micros -> Math.max(0, micros))
                .sum();
        long underMicros = excessMicros.values().stream()
                .mapToLong(micros -> Math.max(0, -micros))
                .sum();
        long takeMicros = Math.min(overMicros, underMicros);
        long giveMicros = takeMicros;
        List<LostMove> shifts = new ArrayList<>();
        for (Map.Entry<Integer, Long> payee : excessMicros.entrySet()) {
            long micros = Math.clamp(payee.getValue(), -giveMicros, takeMicros);
            takeMicros -= Math.max(0, micros);
            giveMicros -= Math.max(0, -micros);
            CashCommand cash =
                    new CashCommand(first.accountId(), payee.getKey(), first.currency(), micros, first.reference());
            shifts.add(new LostMove(cash, LostMove.Witness.LOG, 0, "", 0));
        }
        return shifts;
    }
}
