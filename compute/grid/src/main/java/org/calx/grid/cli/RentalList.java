package org.calx.grid.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.Renting.LeasePage;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Running.JobPage;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.client.BuyerClient;

/** An account's latest leases and jobs, oldest first, and its instances. */
record RentalList(List<LeaseView> leases, List<JobView> jobs, List<InstanceView> instances, CostsSoFar costs) {
    static RentalList read(BuyerClient client, Paging page) {
        LeasePage leases = client.call("get_leases", page, LeasePage.class);
        JobPage jobs = client.call("get_jobs", page, JobPage.class);
        CostsSoFar costs = CostsSoFar.of(client);
        return new RentalList(leases.leases().reversed(), jobs.jobs().reversed(), costs.instances(), costs);
    }

    Map<String, Object> json() {
        return Map.of("leases", leases, "jobs", jobs, "instances", instances, "costs", costs.answer());
    }

    String leaseText() {
        return leases.isEmpty() ? "No leases." : LeaseTable.of(leases, costs) + costs.warnings() + costs.runways();
    }

    String text() {
        List<String> tables = new ArrayList<>();
        if (!instances.isEmpty()) {
            tables.add(InstanceCommands.tabulate(instances));
        }
        tables.add(leaseText());
        if (!jobs.isEmpty()) {
            tables.add(Terminal.table(
                    "JOB,NAME,LEASE,STATE,ATTEMPT,EXIT",
                    jobs,
                    job -> List.of(
                            job.jobId(), job.name(), job.leaseId(), job.state(), job.attempt(), job.exitCode())));
        }
        return String.join("\n\n", tables);
    }
}
