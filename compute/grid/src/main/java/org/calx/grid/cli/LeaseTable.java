package org.calx.grid.cli;

import static org.calx.grid.cli.Terminal.provider;
import static org.calx.grid.cli.Terminal.table;
import static org.calx.grid.cli.Terminal.time;

import java.util.List;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.state.Lease;

/** Leases as the commands list them. */
final class LeaseTable {
    private LeaseTable() {}

    static String of(List<LeaseView> leases, CostsSoFar costs) {
        return table(
                "LEASE,STATE,TIER,MACHINES,START,END,PRICE,HELD,BILLED,COST SO FAR,PROVIDER",
                leases,
                lease -> List.of(
                        lease.leaseId(),
                        lease.state(),
                        lease.tier(),
                        lease.gpus() + (Lease.DISK_MODEL.equals(lease.model()) ? " GB " : " x ") + lease.model(),
                        time(lease.startS()),
                        time(lease.endS()),
                        lease.price(),
                        lease.held(),
                        lease.billed(),
                        costs.of(lease),
                        provider(lease.provider(), lease.simulated())));
    }
}
