package org.calx.grid.money;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.BillItem;
import org.calx.grid.money.journal.Flow;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.LeaseMoney;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.Curves;
import org.calx.grid.state.parts.ModelCurve;

/** Makes the provider of a firm lease that has no contract pay the rise of the curve on the hours that it does not deliver. */
record LeaseDamages(Curves curves, Table<Lease> leases, ExcusedHours excusedHours, GridJournal journal) {
    /** So much lost time of a whole lease costs only its rent, since an unpaid claim stops all of a provider's sales. */
    private static final long FREE_LOSS_S = 24 * Amounts.HOUR_S;

    private static final String FLOW = "RISE";

    /**
     * Pays for what is missing of the time that has just been settled.
     *
     * @param upheldRiseMicros empty unless a dispute has fixed the rise
     */
    void onSettled(Lease lease, long fromS, long lostUnitS, Optional<Long> upheldRiseMicros) {
        long allLostUnitS = lease.units * (lease.settledS - lease.startS)
                - lease.billedUnitS
                - excusedHours.unitS(lease, lease.startS, lease.settledS);
        long unitS = Math.min(lostUnitS, allLostUnitS - lease.units * FREE_LOSS_S);
        if (unitS > 0) {
            upheldRiseMicros
                    .or(() -> riseMicros(lease, fromS, lease.settledS))
                    .ifPresent(
                            riseMicros -> compensate(lease, new Lease.Claim(fromS, lease.settledS, riseMicros), unitS));
        }
    }

    /** Pays for the hours that a lease has released, as if they had been undelivered then. */
    void compensateReleased(Lease lease) {
        lease.markUndelivered(lease.releasedMicros);
        compensate(lease, lease.released, lease.units * (lease.released.toS() - lease.released.fromS()));
    }

    /** What an hour of an interval earns today if it is not delivered; empty unless the lease is firm. */
    Optional<Long> riseMicros(Lease lease, long fromS, long toS) {
        return firmOrigin(lease).map(first -> Math.max(0, meanMoveMicros(first, fromS, toS)));
    }

    /** The fall of the curve on a firm lease's hours in an interval; 0 for any other lease. */
    long fallMicros(Lease lease, long fromS, long toS) {
        return firmOrigin(lease)
                .filter(first -> fromS < toS && !first.agreedCurveMicros.isEmpty())
                .map(first -> ContractValue.valueMicros(
                        Math.max(0, -meanMoveMicros(first, fromS, toS)), lease.units * (toS - fromS)))
                .orElse(0L);
    }

    /** Pays for the rest of a lease that is about to end undelivered, and notes the rent that an investor is still owed. */
    void compensateRest(Lease lease, long fromS) {
        riseMicros(lease, fromS, lease.endS).ifPresent(riseMicros -> {
            long unitS = lease.units * (lease.endS - fromS);
            lease.markUndelivered(
                    lease.origin == Lease.Origin.RESALE
                            ? ContractValue.valueMicros(providerPriceMicros(lease), unitS)
                            : lease.valueMicros(fromS, lease.endS));
            compensate(lease, new Lease.Claim(fromS, lease.endS, riseMicros), unitS);
        });
    }

    /** The lease that the provider agreed to, if that is firm. */
    private Optional<Lease> firmOrigin(Lease lease) {
        return leases.find(lease.contract()).filter(first -> first.isFirm);
    }

    private static long providerPriceMicros(Lease lease) {
        return lease.origin == Lease.Origin.RESALE ? lease.placements.getFirst().costMicros : lease.priceMicros();
    }

    private void compensate(Lease lease, Lease.Claim claim, long unitS) {
        int providerId = firmOrigin(lease).orElseThrow().seller;
        long priceMicros = lease.netMicros(providerPriceMicros(lease));
        Posting posting = journal.begin(GridEntryType.DAMAGES, lease)
                .during(claim.fromS(), claim.toS(), unitS)
                .billedAs(BillItem.credit(lease));
        new Holders(lease, priceMicros).share(priceMicros + claim.riseMicros(), unitS, (holder, micros) -> {
            if (micros > 0 && holder != providerId) {
                pay(posting, lease, Flow.compensation(providerId, holder, lease), micros);
            }
        });
        posting.post();
    }

    /** The curve's mean move on an hour since it was agreed; 0 without a curve. */
    private long meanMoveMicros(Lease first, long fromS, long toS) {
        ModelCurve curve = curves.on(first.agreedProductId).of(first.model, first.agreedDecayPpm);
        long weighted = 0;
        for (Map.Entry<Long, Long> agreed : first.agreedCurveMicros.entrySet()) {
            long startS = Math.max(fromS, agreed.getKey());
            long endS =
                    Math.min(toS, Objects.requireNonNullElse(first.agreedCurveMicros.higherKey(agreed.getKey()), toS));
            if (startS < endS && !curve.isEmpty()) {
                weighted += (curve.meanMicros(startS, endS) - agreed.getValue()) * (endS - startS);
            }
        }
        return weighted / (toS - fromS);
    }

    /** From the bond of a guaranteed lease as far as that goes, and then from the provider's cash. */
    private void pay(Posting posting, Lease lease, Flow flow, long micros) {
        long bondMicros = lease.tier == Tier.GUARANTEED ? Math.min(micros, Settlement.freeCoverMicros(lease)) : 0;
        if (bondMicros > 0) {
            LeaseMoney money = journal.leases();
            money.countPaid(lease, FLOW + " " + flow.payeeId(), bondMicros);
            posting.pay(flow, money.cover(lease), bondMicros);
        }
        posting.owe(flow, micros - bondMicros);
    }
}
