package org.calx.grid.money.journal;

import java.util.Map;
import java.util.Optional;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Workloads;

/**
 * What a customer knows a lease's charges by. Names are looked up and not copied, so that erasure reaches them.
 *
 * @param type {@code Instance}, {@code Service}, {@code Job}, {@code Contract}, {@code Lease} or {@code Storage}
 * @param userId who started it; 0 for a key without a person
 */
public record BilledWorkload(String type, String name, int userId) {
    /** Needs a transaction. */
    public static BilledWorkload of(
            Table<Lease> leases, Table<FirmContract> contracts, Workloads workloads, long leaseId) {
        if (leaseId == 0) {
            return new BilledWorkload("Storage", Statements.STORED_FILES, 0);
        }
        Lease lease = leases.find(leaseId).orElseThrow();
        Optional<Job> job = workloads.jobs().find(lease.use.jobId);
        return workloads
                .instances()
                .find(lease.instanceId)
                .map(instance -> new BilledWorkload("Instance", instance.name, lease.userId))
                .or(() -> job.flatMap(replica -> workloads.deployments().find(replica.serviceId))
                        .map(service -> new BilledWorkload("Service", service.name, lease.userId)))
                .or(() -> job.map(found -> new BilledWorkload("Job", found.name, lease.userId)))
                .or(() -> contracts
                        .find(lease.contract())
                        .filter(contract -> contract.accountId == lease.accountId || contract.id == leaseId)
                        .filter(FirmContract::isTendered)
                        .map(contract -> new BilledWorkload("Contract", "Contract " + contract.id, contract.userId)))
                .orElseGet(() -> new BilledWorkload("Lease", "Lease " + leaseId, lease.userId));
    }

    /** Puts its name and type on a row of a FOCUS bill, and returns the row. */
    public Map<String, String> addTo(Map<String, String> row) {
        row.put("ResourceName", name);
        row.put("ResourceType", type);
        return row;
    }
}
