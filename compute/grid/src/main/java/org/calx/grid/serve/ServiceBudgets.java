package org.calx.grid.serve;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.grid.market.Renewals;
import org.calx.grid.money.Accruals;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Deployment;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;

/** Keeps all leases of a service within its one budget, by giving each the money for one renewal at a time. */
record ServiceBudgets(GridClock clock, Table<Lease> leases, Renewals renewals) {
    /** Longer than the time before its end at which a lease renews. */
    private static final long LEAD_S = Renewals.STEP_S * 3 / 4;

    private static final long MIN_STEP_S = 60;

    private Stream<Lease> leases(Deployment service) {
        return Stream.concat(service.replicas.stream().map(replica -> replica.leaseId), service.unsettled.stream())
                .map(leases::get)
                .filter(Objects::nonNull);
    }

    /** What is left after all that is billed, held or promised to a renewal, and the first hold of each waiting replica. */
    long freeMicros(Deployment service) {
        long waiting = service.replicas.stream()
                .filter(replica -> replica.leaseId == 0)
                .count();
        return service.budgetMicros
                - service.settledMicros
                - waiting * service.firstMicros
                - leases(service)
                        .mapToLong(lease -> valueMicros(lease) + lease.budgetLeftMicros())
                        .sum();
    }

    /** The holds that it may still ask the exchange for. */
    long allowanceMicros(Deployment service) {
        return Math.max(
                0,
                service.budgetMicros
                        - service.settledMicros
                        - leases(service).mapToLong(ServiceBudgets::valueMicros).sum());
    }

    long costMicros(Deployment service) {
        return service.settledMicros
                + leases(service)
                        .mapToLong(lease -> lease.billedMicros + Accruals.micros(lease))
                        .sum();
    }

    private static long valueMicros(Lease lease) {
        return lease.budgetedMicros();
    }

    /** Whether {@link #update} has something to do. It needs no transaction. */
    boolean isDue(Deployment service) {
        return service.unsettled.stream().anyMatch(id -> leases.get(id) == null)
                || leases(service)
                        .anyMatch(lease -> lease.isLive() && lease.renewal == null || isShort(service, lease));
    }

    private boolean isShort(Deployment service, Lease lease) {
        return lease.isLive()
                && lease.renewal != null
                // Its account's own hours can be sold at any moment.
                && (lease.endS - clock.nowS() <= LEAD_S || lease.hasDrawsAfter(clock.nowS()))
                && lease.budgetLeftS() < Renewals.STEP_S
                && freeMicros(service) >= Amounts.valueMicros(lease.renewal.priceMicros, lease.units, MIN_STEP_S);
    }

    void update(Deployment service) {
        for (long id : List.copyOf(service.unsettled)) {
            if (leases.get(id) == null) {
                service.settledMicros += leases.find(id).orElseThrow().billedMicros;
                service.unsettled.remove(Long.valueOf(id));
            }
        }
        for (Lease lease : leases(service).toList()) {
            if (lease.isLive() && lease.renewal == null) {
                lease.renewAsReplica(valueMicros(lease), renewals.priceMicros(lease), service.maxPriceMicros);
            }
            if (isShort(service, lease)) {
                long stepMicros = Amounts.valueMicros(
                        lease.withHeldTaxMicros(lease.renewal.priceMicros), lease.units, Renewals.STEP_S);
                long grantedMicros = Math.min(stepMicros, lease.budgetLeftMicros() + freeMicros(service));
                lease.renewal.budgetMicros = valueMicros(lease) + grantedMicros;
            }
        }
    }
}
