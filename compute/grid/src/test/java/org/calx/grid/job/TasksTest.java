package org.calx.grid.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.grid.Market;
import org.calx.grid.MarketTestBase;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.OfferFilter;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks;
import org.calx.grid.api.Tasks.RunTask;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Digests;
import org.calx.model.AccountStatus;
import org.calx.model.ApiKey;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.junit.jupiter.api.Test;

/** Where a job file runs, and what a preempted job costs. */
class TasksTest extends MarketTestBase {
    private static final String SPOT = "resources: {model: H100, gpus: 8, tier: spot}\ncommand: train\n";

    private static Task task(String file) {
        return new Task(file, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private JobView run(String file) {
        JobView job = market.call(
                ALICE,
                "run_job",
                new RunTask("run", task(file), Optional.empty(), Optional.empty(), Optional.empty()),
                JobView.class);
        market.work();
        return job;
    }

    private Syncing.Synced sync(String cluster, String... features) {
        return market.agents.sync(new Syncing.Sync(Digests.hex(cluster), 0, List.of(), List.of(features)));
    }

    @Test
    void aJobGoesOnlyToAnAgentThatCanRunIt() {
        market.cluster(SELLER, 1, "2.00", 0);
        market.cluster(RIVAL, 2, "3.00", 0);
        String file = "resources: {accelerators: 'H100:8'}\nimage: example/train\nrun: train\n";
        assertThatThrownBy(() -> run(file))
                .hasMessageContaining("no cluster with such machines free runs buyers' images");

        sync("cluster-2", Syncing.IMAGE, Syncing.RANKS);
        assertThatThrownBy(() -> run(file.replace(":8", ":4") + "num_nodes: 2\n"))
                .hasMessageContaining("2 nodes with 4 H100 each");
        assertThat(market.lease(ALICE, run(file + "num_nodes: 2\n").leaseId()))
                .returns("cluster-2", LeaseView::provider)
                .returns(16, LeaseView::gpus);
        assertThat(sync("cluster-2", Syncing.IMAGE, Syncing.RANKS)
                        .details()
                        .getFirst()
                        .image())
                .contains("example/train");
        assertThat(market.agents
                        .getWork(new Work.GetWork(Digests.hex("cluster-2"), 0))
                        .plan()
                        .orElseThrow()
                        .jobs())
                .as("after a downgrade")
                .isEmpty();
    }

    @Test
    void aPreemptedJobMovesToAnotherProviderAndPaysNothingForItsWait() {
        market.cluster(SELLER, 1, "3.60", 0);
        JobView job = run(SPOT);
        market.rent(BOB, h100(8, 5, Tier.STANDARD));
        market.pass(600);
        assertThat(market.lease(ALICE, job.leaseId()).nodes()).isEmpty();

        market.cluster(
                RIVAL, "DE", 1, new Price("H100", BigDecimal.TEN, false, Optional.of(new BigDecimal("0.90")), 0));
        market.pass(5);
        JobView ended = new BuyerClient(market.as(Caller.account(ALICE, "key")), () -> market.pass(1))
                .logs(job.jobId(), true, _ -> {});
        market.settle();

        assertThat(ended).returns(JobState.SUCCEEDED, JobView::state).returns(2, JobView::attempt);
        assertThat(market.gain(ALICE)).as("8 GPUs for 3 s at 0.90").isEqualByComparingTo("-0.006");
        assertThat(market.gain(RIVAL)).isEqualByComparingTo("0.006");
        assertThat(market.held(ALICE)).isZero();
    }

    @Test
    void aSpotJobThatHasRestartedRenewsWhereItIs() {
        Price spot = new Price("H100", BigDecimal.TEN, false, Optional.of(BigDecimal.ONE), 0);
        market.cluster(SELLER, "DE", 1, spot);
        JobView job = run(SPOT);
        market.call(ALICE, "set_renewal", Map.of("lease_id", job.leaseId(), "budget", 100), Object.class);
        market.rent(BOB, h100(8, 9, Tier.STANDARD));
        market.pass(10);
        SimulatedCluster rival = market.cluster(RIVAL, "DE", 1, spot);
        // Without its ticks, the job never ends.
        for (int minute = 0; minute < 200; minute++) {
            market.clusters.forEach(SimulatedCluster::meter);
            rival.plan()
                    .jobs()
                    .forEach(order -> market.agents.reportJob(new Work.ReportJob(
                            Digests.hex("cluster-2"),
                            order.jobId(),
                            order.attempt(),
                            JobState.RUNNING,
                            Optional.empty(),
                            Optional.empty(),
                            0,
                            "")));
            market.skip(60);
        }

        JobView later = market.call(ALICE, "get_job", Map.of("job_id", job.jobId()), Tasks.JobStatus.class)
                .job();
        assertThat(later).returns(JobState.RUNNING, JobView::state).returns(2, JobView::attempt);
        LeaseView lease = market.lease(ALICE, later.leaseId());
        assertThat(lease.endS() - lease.startS()).isEqualTo(4 * Market.HOUR);
        market.call(ALICE, "cancel_job", Map.of("job_id", job.jobId()), JobView.class);
        market.pass(10);
        market.settle();
        assertThat(market.gain(RIVAL).doubleValue())
                .as("8 GPUs for 200 minutes at 1")
                .isBetween(26.3, 26.7);
        assertThat(market.held(ALICE)).isZero();
    }

    @Test
    void aPreemptedJobThatFindsNoMachinesEndsWithItsHours() {
        market.cluster(SELLER, 1, "3.60", 0);
        JobView job = run(SPOT);
        market.rent(BOB, h100(8, 5, Tier.STANDARD));
        market.settle();
        assertThat(market.lease(ALICE, job.leaseId()).state()).isEqualTo(LeaseState.SETTLED);
        assertThat(market.gain(ALICE)).isZero();
    }

    @Test
    void aFrozenAccountsWaitingJobDoesNotStart() {
        market.cluster(SELLER, 1, "3.60", 0);
        run(SPOT);
        assertThat(sync("cluster-1").update().plan().orElseThrow().jobs()).hasSize(1);
        market.venue.done(market.venue.operator.setAccountStatus(ALICE, AccountStatus.FROZEN));
        market.work();
        assertThat(sync("cluster-1").update().plan().orElseThrow().jobs()).isEmpty();
    }

    @Test
    void sshEndsWithItsOwnKeyOnly() {
        market.cluster(SELLER, 1, "2.00", 0);
        long leaseId = market.rent(ALICE, h100(8, 1, Tier.STANDARD)).leaseId();
        market.pass(1);
        sync("cluster-1", Syncing.SSH);
        ApiKey leaver = new ApiKey("leaver", ALICE, ApiKey.TRADE);
        for (ApiKey key : List.of(leaver, new ApiKey("colleague", ALICE, ApiKey.TRADE))) {
            market.venue.done(market.venue.operator.registerApiKey(key));
            market.as(Caller.account(ALICE, key.keyId()))
                    .call(
                            "private/grid.open_ssh",
                            new Tasks.OpenSsh(leaseId, "ssh-ed25519 " + key.keyId()),
                            Tasks.Ticket.class);
        }
        market.pass(1);
        assertThat(sync("cluster-1", Syncing.SSH).sessions()).hasSize(2);

        market.venue.done(market.venue.operator.registerApiKey(leaver.revoked()));
        market.pass(1);

        assertThat(sync("cluster-1", Syncing.SSH).sessions())
                .extracting(Syncing.Session::publicKey)
                .containsExactly("ssh-ed25519 colleague");
    }

    /** Joins a cluster of two plain servers, and returns its name. */
    private String servers(int seller, String price) {
        market.cluster(seller, 2, price, 0);
        Cluster cluster = List.copyOf(((GridService) market.grid.service).grid.clusters.open())
                .getLast();
        cluster.engine = "servers";
        cluster.interconnect = "tcp 9.4 Gbit/s";
        return cluster.name;
    }

    @Test
    void aJobThatNeedsRdmaPassesOverCheaperEthernetAndOffersShowWhichIsWhich() {
        sync(servers(SELLER, "2.00"), Syncing.RANKS, "proved");
        String file = "resources: {accelerators: 'H100:8'}\nnum_nodes: 2\nneeds: [rdma]\nrun: train\n";
        assertThatThrownBy(() -> run(file)).hasMessageContaining("RDMA");

        sync(servers(RIVAL, "3.00"), Syncing.RANKS, Syncing.RDMA);

        Rpc anyone = market.as(Caller.ANONYMOUS);
        assertThat(anyone.list("public/grid.get_prices", new OfferFilter(Optional.empty()), Sizing.Offer.class))
                .extracting(sized -> sized.offer().interconnect())
                .containsExactly("tcp 9.4 Gbit/s", "rdma, tcp 9.4 Gbit/s");
        assertThat(anyone.list("public/grid.get_features", new NoParams(), Tasks.Features.class))
                .as("no agent can call itself proved")
                .extracting(Tasks.Features::features)
                .containsExactly(List.of("ranks"), List.of("ranks", "rdma"));
        assertThat(market.lease(ALICE, run(file).leaseId()).provider()).isEqualTo("cluster-2");
    }

    @Test
    void aLoginNamesItsJobToTheAgentAndAKeysOwnCommentCannot() {
        market.cluster(SELLER, 2, "2.00", 0);
        JobView job = run("resources: {model: H100, gpus: 8}\ncommand: train\n");
        long idle = market.rent(ALICE, h100(8, 1, Tier.STANDARD)).leaseId();
        market.pass(1);
        sync("cluster-1", Syncing.SSH);
        String key = "ssh-ed25519 AAAA calx-1-99-1";

        market.call(ALICE, "open_job_ssh", new Tasks.OpenJobSsh(job.leaseId(), job.jobId(), key), Tasks.Ticket.class);

        Tasks.OpenJobSsh elsewhere = new Tasks.OpenJobSsh(idle, job.jobId(), key);
        assertThatThrownBy(() -> market.call(ALICE, "open_job_ssh", elsewhere, Tasks.Ticket.class))
                .hasMessageContaining("job " + job.jobId() + " is not running on lease " + idle);
        assertThat(sync("cluster-1", Syncing.SSH).sessions())
                .extracting(Syncing.Session::publicKey)
                .containsExactly("ssh-ed25519 AAAA calx-" + job.leaseId() + "-" + job.jobId() + "-1");
    }

    @Test
    void anEarlierAttemptsOutputsAreTakenIfTheLastReturnsNone() {
        market.cluster(SELLER, 1, "3.60", 0);
        sync("cluster-1", Syncing.FILES);
        JobView job = run(SPOT + "outputs: [model]");
        market.rent(BOB, h100(8, 5, Tier.STANDARD));
        market.pass(600);
        market.cluster(
                RIVAL, "DE", 1, new Price("H100", BigDecimal.TEN, false, Optional.of(new BigDecimal("0.90")), 0));
        sync("cluster-2", Syncing.FILES);
        market.skip(5);
        market.work();
        Rpc agent = market.as(Caller.ANONYMOUS);
        String secret = Digests.hex("cluster-1");
        Supplier<Tasks.Ticket> ticket = () -> agent.call(
                "public/grid.agent_get_ticket",
                new Syncing.GetTicket(secret, job.jobId(), 1, true),
                Tasks.Ticket.class);
        Supplier<Syncing.Deferral> deferral = () -> agent.call(
                "public/grid.agent_defer_outputs",
                new Syncing.ReportOutputs(secret, job.jobId(), 1, Optional.empty(), Optional.of("away")),
                Syncing.Deferral.class);

        assertThatThrownBy(ticket::get).hasMessageContaining("has started again");
        assertThat(deferral.get().isWanted()).isTrue();

        market.call(ALICE, "cancel_job", new JobId(job.jobId()), JobView.class);
        assertThat(ticket.get().ticket()).isNotEmpty();

        market.call(ALICE, "delete_outputs", new JobId(job.jobId()), Tasks.JobStatus.class);
        assertThat(deferral.get().isWanted()).isFalse();
    }
}
