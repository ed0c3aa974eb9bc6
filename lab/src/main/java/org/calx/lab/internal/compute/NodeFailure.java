package org.calx.lab.internal.compute;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.calx.grid.api.Billing.Bill;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.api.Selling.Fleet;
import org.calx.grid.api.Selling.NodeView;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Work.JobState;
import org.calx.lab.internal.tour.Progress;
import org.calx.lab.internal.tour.Scene;
import org.calx.service.method.NoParams;
import tools.jackson.databind.JsonNode;

/**
 * The tour's scene in which a node fails under a job on a guaranteed lease. The job has the whole node, so no visitor's
 * workload is hit.
 */
public record NodeFailure(BuyerClient buyer, List<SimulatedProvider> providers) implements Scene {
    private static final long WORK_BEFORE_FAILURE_S = 5;

    /** Far longer than the scene, because another scene may move the clock through an auction meanwhile. */
    private static final Demand DEMAND =
            Demand.of(Site.H100, Site.GPUS_PER_NODE, BigDecimal.valueOf(72), Tier.GUARANTEED);

    @Override
    public void play(Progress progress) throws InterruptedException {
        // On the fast clock the seconds of a restart would count as hours.
        progress.holdMarketOpen();
        LeaseView lease = progress.awaitValue("renting", this::rent);
        long jobId = submit(lease);
        progress.await("starting", () -> runsAttempt(jobId, 1));
        String node = nodeOf(lease);
        progress.step(
                "running",
                Map.of("gpus", lease.gpus(), "provider", lease.provider(), "node", node, "price", lease.price()));
        progress.await("working", () -> buyer.lease(lease.leaseId()).usedS() >= lease.gpus() * WORK_BEFORE_FAILURE_S);

        SimulatedProvider provider = providers.stream()
                .filter(each -> each.name().equals(lease.provider()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(lease.provider() + " is not a simulated provider"));
        try {
            provider.report(node, NodeState.FAILED);
            progress.await("detecting", () -> view(provider, node).state() == NodeState.FAILED);
            progress.step("detected", Map.of("node", node));
            progress.await("restarting", () -> runsAttempt(jobId, 2));
            LeaseView moved = buyer.lease(lease.leaseId());
            progress.step("restarted", Map.of("provider", moved.provider(), "node", nodeOf(moved)));
            settle(lease.leaseId(), progress);
        } finally {
            provider.report(node, NodeState.HEALTHY);
        }
        progress.await("repairing", () -> view(provider, node).state() == NodeState.HEALTHY);
        BigDecimal risk =
                BigDecimal.valueOf(view(provider, node).failureRiskPercent()).movePointLeft(2);
        progress.step("repaired", Map.of("node", node, "risk", risk));
    }

    private Optional<LeaseView> rent() {
        try {
            return Optional.of(buyer.rent(DEMAND, buyer.quote(DEMAND)))
                    .filter(lease -> lease.state() != LeaseState.REJECTED);
        } catch (RpcException _) {
            // The providers are still joining, or have just changed their prices.
            return Optional.empty();
        }
    }

    private long submit(LeaseView lease) {
        Map<String, Object> job = Map.of(
                "request_id",
                UUID.randomUUID().toString(),
                "lease_id",
                lease.leaseId(),
                "name",
                "training",
                "command",
                SimulatedJobs.ENDLESS_COMMAND);
        return buyer.call("submit_job", job, JobView.class).jobId();
    }

    private boolean runsAttempt(long jobId, int attempt) {
        JobView job = buyer.status(jobId).job();
        if (job.state().isFinal()) {
            throw new IllegalStateException("job " + jobId + " has ended early");
        }
        return job.state() == JobState.RUNNING && job.attempt() >= attempt;
    }

    /** Ends the lease, and reports what its bill says. */
    private void settle(long leaseId, Progress progress) throws InterruptedException {
        buyer.call("release", new LeaseId(leaseId), JsonNode.class);
        buyer.call("accept_usage", new LeaseId(leaseId), JsonNode.class);
        progress.await("billing", () -> buyer.lease(leaseId).state() == LeaseState.SETTLED);
        LeaseView lease = buyer.lease(leaseId);
        List<Map<String, String>> rows = buyer.call("get_bill", new NoParams(), Bill.class).rows().stream()
                .filter(row -> ("lease-" + leaseId).equals(row.get("ResourceId")))
                .toList();
        long lostGpuS = lease.gpus() * (lease.endS() - lease.startS()) - lease.usedS();
        progress.step("billed", Map.of("used", lease.usedS(), "lost", lostGpuS, "rent", sum(rows, "Usage")));
        progress.step("credited", Map.of("credit", sum(rows, "Credit").negate(), "price", lease.price()));
        progress.step("released", Map.of("fee", sum(rows, "Adjustment")));
    }

    private static BigDecimal sum(List<Map<String, String>> rows, String category) {
        return rows.stream()
                .filter(row -> category.equals(row.get("ChargeCategory")))
                .map(row -> new BigDecimal(row.get("BilledCost")))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static String nodeOf(LeaseView lease) {
        return lease.nodes().getFirst().node();
    }

    private static NodeView view(SimulatedProvider provider, String node) {
        BuyerClient account = Routine.client(provider.rpc());
        long clusterId = account.call("get_fleet", new NoParams(), Fleet.class)
                .clusters()
                .getFirst()
                .clusterId();
        return Stream.of(account.call("get_nodes", new ClusterId(clusterId), NodeView[].class))
                .filter(each -> each.name().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
