package org.calx.grid.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.MarketTestBase;
import org.calx.grid.api.JobLoads.JobLoad;
import org.calx.grid.api.JobLoads.JobUsage;
import org.calx.grid.api.JobLoads.ReportLoads;
import org.calx.grid.api.JobLoads.ReportedLoad;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Work;
import org.calx.grid.state.Digests;
import org.calx.service.method.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a buyer sees of a job's load. */
class JobUsageTest extends MarketTestBase {
    private long jobId;

    @BeforeEach
    void startAJob() {
        market.cluster(SELLER, 1, "2.00", 0);
        market.cluster(RIVAL, 1, "3.00", 0);
        long leaseId = market.rent(ALICE, h100(8, 10, Tier.STANDARD)).leaseId();
        market.pass(1);
        Map<String, Object> job = Map.of("lease_id", leaseId, "command", "train", "request_id", "a");
        jobId = market.call(ALICE, "submit_job", job, JobView.class).jobId();
        market.agents.reportJob(new Work.ReportJob(
                Digests.hex("cluster-1"), jobId, 1, Work.JobState.RUNNING, Optional.empty(), Optional.empty(), 0, ""));
    }

    @Test
    void theMeanWeighsTimeAlthoughOlderJobsHaveFewerPoints() {
        for (int minute = 0; minute < 480; minute++) {
            report("cluster-1", minute < 240 ? 100 : 20);
            pass(60);
        }
        report("cluster-1", 7);

        JobUsage usage = usage(ALICE);
        assertThat(usage.mean().gpuPercent().orElseThrow()).isBetween(58, 62);
        assertThat(usage.peak().gpuPercent()).contains(100);
        assertThat(usage.latest().gpuPercent()).contains(7);
        assertThat(usage.peak().powerW()).isEmpty();
        assertThat(usage.points().size()).isLessThan(240);
        assertThat(usage.isOfNodes()).isFalse();
        market.restart();
        assertThat(usage(ALICE).points()).isEqualTo(usage.points());
    }

    @Test
    void onlyItsProviderReportsAJobAndOnlyItsAccountSeesIt() {
        report("cluster-2", 50);
        assertThat(usage(ALICE).points()).isEmpty();
        assertThatThrownBy(() -> report("cluster-1", 101)).hasMessageContaining("gpu_percent");
        assertThatThrownBy(() -> usage(BOB)).hasMessageContaining("not_found");
    }

    @Test
    void theNodesReadingsStandInForAnAgentThatReportsNoJobs() {
        pass(60);
        pass(60);

        assertThat(usage(ALICE).isOfNodes()).isTrue();
        assertThat(usage(ALICE).latest().gpuPercent())
                .as("what a simulated node reports when busy")
                .contains(95);
    }

    private void pass(long seconds) {
        market.clusters.forEach(SimulatedCluster::meter);
        market.skip(seconds);
    }

    private void report(String cluster, int gpuPercent) {
        JobLoad load = new JobLoad(
                Optional.of(gpuPercent), Optional.empty(), Optional.empty(), Optional.of(400), Optional.of(2_048));
        ReportLoads report = new ReportLoads(Digests.hex(cluster), List.of(new ReportedLoad(jobId, load)));
        market.as(Caller.ANONYMOUS).call("public/grid.agent_report_loads", report, String.class);
    }

    private JobUsage usage(int account) {
        return market.call(account, "get_job_usage", new JobId(jobId), JobUsage.class);
    }
}
