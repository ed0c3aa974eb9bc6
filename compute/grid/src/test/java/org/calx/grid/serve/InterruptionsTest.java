package org.calx.grid.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.calx.grid.InstanceHost;
import org.calx.grid.Market;
import org.calx.grid.RelayTestBase;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.grid.state.Amounts;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import org.calx.support.due.DueWork;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Runs the manual's table of causes. A job, an instance and a replica share the market's only node. */
class InterruptionsTest extends RelayTestBase {
    private static final Path PAGE = Path.of("../../docs/compute/workloads.md");
    private static final List<String> NAMES = List.of("train", "box", "llm");
    private static final long DAY = 24 * HOUR;
    private static final long STEP_S = HOUR / 4;
    private static final int MAX_JOBS = 30;
    /** A real connection cannot keep up with the jumps of the clock, so no check is due or late within hours. */
    private static final String RARE_PROBE =
            "{path: /, initial_delay_seconds: 86400, endpoint_probe_interval_seconds: 86400}";

    private InstanceHost host;
    private boolean hadSuccessor;

    /** Ends the cause. Nothing ever starts a workload by hand. */
    private Runnable remedy = () -> {};

    static Stream<Arguments> table() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.startsWith("| Cause | Job | Instance | Replica |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> List.of(line.replaceAll("\\[(.*?)]\\(.*?\\)", "$1").split(" *\\| *")))
                .map(cells -> Arguments.of(cells.get(1), cells.subList(2, 5)));
    }

    @Override
    @BeforeEach
    protected void offerMachines() {
        market.venue.done(market.venue.operator.registerApiKey(KEY));
        host = new InstanceHost(market, 1);
        host.features.addAll(List.of(Syncing.PORTS, Drawing.FEATURE));
        host.tick();
        listen(0, answer(200, "ok"));
        LongStream.rangeClosed(1, MAX_JOBS).forEach(jobId -> listening.put(jobId, listening.get(0L)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("table")
    void eachCauseHasTheStatedEffect(String cause, List<String> effects) {
        startAll(cause.contains("spot") ? "spot" : "standard", "Its budget is used up".equals(cause) ? 4 : 1_000);
        List<String> before = attempts();
        assertThat(before).doesNotContain("");

        begin(cause);
        pass(5 * HOUR / 2);
        List<String> during = attempts();
        remedy.run();
        List<String> after = attemptsAfter(3 * HOUR / 2);

        assertThat(Stream.of(0, 1, 2).map(at -> effect(NAMES.get(at), before.get(at), during.get(at), after.get(at))))
                .containsExactlyElementsOf(effects);
    }

    @Test
    void aJobAndAnInstanceThatResumeOnOwnHoursWaitForTheirPriceAfterThem() {
        startAll("standard", 1_000);
        call(ALICE, "delete_service", "'name': 'llm'");
        market.allow(ALICE, 0);
        host.pass(2 * HOUR);
        setPrice(3);
        market.allow(ALICE, 1_000);
        market.rent(ALICE, Market.h100(8, 2, Tier.STANDARD));
        host.pass(HOUR);
        assertThat(host.plan.jobs()).hasSize(2);

        host.pass(2 * HOUR);
        assertThat(host.plan.jobs())
                .as("the job and the instance have accepted only 2")
                .isEmpty();

        setPrice(2);
        host.pass(3 * HOUR / 2);
        assertThat(host.plan.jobs()).hasSize(2);
    }

    @Test
    void aJobAndAReplicaLeaveBrokenGpusWithinTheirPaidHour() {
        startAll("standard", 1_000);
        InstanceHost other = new InstanceHost(market, 1, "2.00", host);
        other.features.add(Syncing.PORTS);

        breakGpus(NodeState.DRAINING);
        for (long seconds : List.of(300L, 1L, 1L, 1L)) {
            host.jump(seconds);
            other.tick();
        }

        assertThat(other.plan.jobs()).extracting(JobOrder::name).containsExactlyInAnyOrder("train", "llm");
    }

    @Test
    void aHostThatKeepsRebootingEndsNoWorkload() {
        startAll("standard", 1_000);
        for (int reboots = 0; reboots < 4; reboots++) {
            failAll(FailureCause.NODE_LOST_MARKER, Optional.empty());
            host.jump(1);
        }
        assertThat(attempts()).containsOnly("");

        pass(2 * STEP_S);
        assertThat(attempts()).doesNotContain("");
    }

    @Test
    void allWaitForAHostThatFailsTheirFirstStart() {
        failStarts();
        submitAll("standard", 1_000);
        pass(4 * HOUR);
        assertThat(market.billed(ALICE)).isZero();

        remedy.run();
        assertThat(attemptsAfter(3 * HOUR / 2)).doesNotContain("");
    }

    private String effect(String name, String before, String during, String after) {
        if (after.isEmpty()) {
            return "ends";
        }
        if ("llm".equals(name) && hadSuccessor) {
            return "hands over";
        }
        if (after.equals(before)) {
            return "stays";
        }
        return during.isEmpty() ? "waits" : "restarts";
    }

    private void begin(String cause) {
        switch (cause) {
            case "A GPU is hot" -> host.temperatureC = 86;
            case "Its node is drained, or loses another GPU" -> host.state = NodeState.DRAINING;
            case "The venue is down" -> skip(3 * HOUR);
            case "The host reboots" -> failAll(FailureCause.NODE_LOST_MARKER, Optional.empty());
            case "The host cannot start it again" -> failStarts();
            case "Its own GPU is lost" -> breakGpus(NodeState.DRAINING);
            case "The node or its fabric fails" -> breakGpus(NodeState.FAILED);
            case "A driver update breaks new programs" -> {
                host.state = NodeState.FAILED;
                remedy = () -> host.state = NodeState.HEALTHY;
            }
            case "Maintenance is announced" ->
                call(
                        SELLER,
                        "announce_maintenance",
                        "'cluster_id': 1, 'max_credit': 100, 'downtime': {'start_s': %d, 'end_s': %d}",
                        market.nowS + 7 * STEP_S,
                        market.nowS + 3 * HOUR);
            case "Its node is unlisted" -> {
                call(SELLER, "set_cluster_offer", "'cluster_id': 1, 'terms': {'listed': false}");
                remedy = () -> call(SELLER, "set_cluster_offer", "'cluster_id': 1, 'terms': {'listed': true}");
            }
            case "Its node is sold" -> {
                market.rent(BOB, Market.h100(8, 1, Tier.STANDARD).from(market.nowS + 3 * DAY + 2 * HOUR));
                skip(3 * DAY);
            }
            case "Its spot hours are preempted" -> market.rent(BOB, Market.h100(8, 3, Tier.STANDARD));
            default -> limitOwner(cause);
        }
    }

    private void limitOwner(String cause) {
        switch (cause) {
            case "Your money runs out" -> {
                long micros = Amounts.micros("cash", Market.DEPOSIT.add(market.gain(ALICE)));
                market.venue.done(market.venue.operator.withdraw(ALICE, Currency.USD, micros));
                remedy = () -> market.venue.done(market.venue.operator.deposit(ALICE, Currency.USD, micros));
            }
            case "Your allowance runs out" -> {
                market.allow(ALICE, 0);
                remedy = () -> market.allow(ALICE, 1_000);
            }
            case "Your account is restricted" -> {
                market.venue.done(market.venue.operator.setAccountStatus(ALICE, AccountStatus.FROZEN));
                remedy = () -> market.venue.done(market.venue.operator.setAccountStatus(ALICE, AccountStatus.ACTIVE));
            }
            case "Its price rises above your limit" -> {
                setPrice(50);
                skip(28 * DAY);
                skip(3 * DAY - HOUR);
                remedy = () -> setPrice(2);
            }
            case "Your monthly budget is used up" -> {
                call(ALICE, "set_budget", "'amount': 1");
                remedy = () -> call(ALICE, "set_budget", "");
            }
            case "Its maker is removed, and no admin keeps it" -> {
                market.venue.done(market.venue.operator.revokeApiKey(ALICE, false, "key"));
                pass(STEP_S);
                skip(DAY);
            }
            default -> assertThat(cause).isEqualTo("Its budget is used up");
        }
    }

    private void setPrice(int price) {
        call(
                SELLER,
                "set_price",
                "'cluster_id': 1, 'price': {'model': 'H100', 'price': %d, 'dynamic': false, 'spare_nodes': 0}",
                price);
    }

    private void failAll(String message, Optional<Integer> exitCode) {
        host.failure = Optional.of(message);
        host.plan.jobs().forEach(job -> host.report(job, JobState.FAILED, exitCode));
        host.failure = Optional.empty();
    }

    private void failStarts() {
        failAll(FailureCause.NODE_LOST_MARKER, Optional.empty());
        host.failsStarts = true;
        host.failure = Optional.of(Syncing.HOST_FAULT + "its disk is full");
        remedy = () -> {
            host.failsStarts = false;
            host.failure = Optional.empty();
        };
    }

    /** The programs exit with errors of their own, as they do when CUDA fails. */
    private void breakGpus(NodeState state) {
        host.state = state;
        host.faults = host.plan.leases().stream()
                .map(lease -> new Syncing.Fault(lease.leaseId(), "Xid 79"))
                .toList();
        host.tick();
        failAll("CUDA error", Optional.of(1));
        remedy = () -> host.state = NodeState.HEALTHY;
    }

    private void startAll(String tier, int budget) {
        submitAll(tier, budget);
        host.jump(1);
        startAgent();
        host.jump(1);
        awaitHealthCheck();
    }

    private void submitAll(String tier, int budget) {
        String file = "resources: {model: H100, gpus: 1, tier: " + tier + "}\\ncommand: work\\n";
        call(ALICE, "run_batch", "'request_id': 'job', 'file': '%sname: train', 'budget': %d", file, budget);
        call(
                ALICE,
                "start_instance",
                "'request_id': 'box', 'name': 'box', 'image': 'lab', 'model': 'H100', 'tier': '%s', 'budget': %d, 'keep_days': 30",
                tier,
                budget);
        call(
                ALICE,
                "start_service",
                "'request_id': 'llm', 'name': 'llm', 'file': '%sports: 8000\\nservice: {readiness_probe: %s}', 'budget': %d",
                file,
                RARE_PROBE,
                budget);
    }

    /** Health checks use real connections. The clock stands until one has passed, so that every run has the same times. */
    private void awaitHealthCheck() {
        Poll.until("the replica is ready", () -> {
            // The first cycle of a request runs the periodic work, and needs no client.
            DueWork prompt = new DueWork(null, () -> 0, () -> {});
            prompt.request(0);
            prompt.cycle(market.grid::cycle);
            return replicaStates().contains("ready");
        });
    }

    private List<String> replicaStates() {
        return call(ALICE, "get_services", "").get(0).get("replicas").findValuesAsString("state");
    }

    /** Passes time in which nothing renews or is billed. */
    private void skip(long seconds) {
        market.skip(seconds);
        host.tick();
    }

    private void pass(long seconds) {
        for (long leftS = seconds; leftS > 0; leftS -= STEP_S) {
            host.jump(STEP_S);
            hadSuccessor |= replicaStates().equals(List.of("ready", "waiting"));
        }
    }

    /**
     * Passes time, and returns the {@link #attempts}, with the last replica that ran in it. This test's agent does not return to the relay
     * after a wait, so a new replica is replaced whenever its health check happens to report that.
     */
    private List<String> attemptsAfter(long seconds) {
        String replica = "";
        for (long leftS = seconds; leftS > 0; leftS -= STEP_S) {
            pass(STEP_S);
            String running = attempts().getLast();
            replica = running.isEmpty() ? replica : running;
        }
        return List.of(attempts().get(0), attempts().get(1), replica);
    }

    /** The job and attempt that runs for each of {@link #NAMES}; empty if none does. */
    private List<String> attempts() {
        return NAMES.stream()
                .map(name -> host.plan.jobs().stream()
                        .filter(job -> job.name().equals(name) && !host.failsStarts)
                        .map(job -> job.jobId() + "." + job.attempt())
                        .findFirst()
                        .orElse(""))
                .toList();
    }

    private JsonNode call(int account, String method, String fields, Object... values) {
        JsonNode params = ApiJson.MAPPER.readTree("{" + fields.formatted(values).replace('\'', '"') + "}");
        return market.call(account, method, params, JsonNode.class);
    }
}
