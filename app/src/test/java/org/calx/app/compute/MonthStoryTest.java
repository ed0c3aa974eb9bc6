package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.Machine;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedDriver.Condition;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A training job, an instance and a served model live through a month on two GPU hosts, at the unedited venue of {@code calx init}. After
 * starting them, their team only pays.
 *
 * <p>The venue takes a skip past a lease's end for an outage, and gives that time away. So the team extends its leases over each quiet stretch
 * of more than two days, which is then skipped, metered and billed. At all other times the leases renew by the hour.
 */
@Tag("long")
class MonthStoryTest {
    private static final Instant START = Instant.parse("2026-08-03T09:00:00Z");
    private static final long HOUR_S = 3_600;
    private static final long DAY_S = 24 * HOUR_S;
    /** The clock's step during an event. */
    private static final long STEP_S = 600;

    private static final int PRICE = 2;
    private static final long DAILY_RENT = 24L * MonthWorkloads.COUNT * PRICE;
    private static final int FUNDED_DAYS = 26;

    @TempDir
    Path folder;

    private InProcessVenue venue;
    private LocalRegistry registry;
    private StoryCustomer team;
    private ScriptedHost north;
    private ScriptedHost south;
    private MonthWorkloads workloads;

    /** A workload's open job. Its lease is 0 while it waits in the queue. */
    private record Attempt(String name, long leaseId, int number, boolean isRunning) {}

    @BeforeEach
    void openVenue() throws IOException {
        Launcher.assumePackaged();
        assumeTrue(
                Machine.isRoot()
                        && Stream.of("cc", "podman", "busybox")
                                .allMatch(
                                        program -> Tools.system().find(program).isPresent()),
                "needs root, and: apt-get install gcc podman busybox-static");
        Path home = Disk.folder(folder, "rwxr-xr-x").resolve("venue");
        Calx.output("init", home, "--start", START, "--http", 0);
        venue = InProcessVenue.open(home);
        registry = new LocalRegistry();
        registry.openToAll(Integer.MAX_VALUE);
        team = new StoryCustomer(venue, "team");
        north = new ScriptedHost("north", new StoryCustomer(venue, "north"), registry.host());
        south = new ScriptedHost("south", new StoryCustomer(venue, "south"), registry.host());
    }

    @AfterEach
    void close() {
        try (InProcessVenue _ = venue;
                LocalRegistry _ = registry;
                StoryCustomer _ = team;
                ScriptedHost _ = north;
                ScriptedHost _ = south) {
            System.out.println(north + "\n" + south);
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void threeWorkloadsOutliveAMonthOfAccidents() throws IOException {
        team.payIn(FUNDED_DAYS * DAILY_RENT);
        north.join(venue.url(), PRICE);
        startWorkloads();
        south.join(venue.url(), PRICE);

        onDay(2, this::overheat);
        onDay(6, this::updateDriver);
        onDay(10, this::failFabric);
        onDay(13, this::maintain);
        onDay(19, this::reboot);
        onDay(24, this::loseGpus);
        onDay(25, this::runOutOfMoney);
        onDay(31, workloads::finish);

        // Two days had no money, and each of the seven events may cost two hours.
        assertThat(billedGpuS() / MonthWorkloads.COUNT).isBetween(29 * DAY_S - 14 * HOUR_S, 29 * DAY_S + HOUR_S);
    }

    private void startWorkloads() throws IOException {
        String image = registry.publish(folder, "{\"Env\": [\"PATH=/usr/bin:/bin\"]}", "true");
        north.awaitOffer();
        workloads = new MonthWorkloads(team, image);
    }

    private void onDay(int day, Runnable event) {
        passQuietly(START.getEpochSecond() + day * DAY_S);
        workloads.train();
        event.run();
    }

    private void overheat() {
        List<Attempt> before = attempts();
        workloads.assertModelAnswersDuring(() -> {
            north.driver.set(workloads.gpuOf("train"), Condition.HOT);
            passQuietly(nowS() + 4 * HOUR_S);
            assertThat(north.isLastNotification("node_withheld")).isFalse();
            north.setAll(Condition.WELL);
        });
        assertThat(attempts()).isEqualTo(before);
    }

    private void updateDriver() {
        south.awaitOffer();
        workloads.assertModelAnswersDuring(() -> {
            List<Attempt> hit = attempts();
            north.setAll(Condition.MISMATCHED);
            outliveFault(north, "node_failed", hit);
            north.powerOff();
            north.powerOn();
            awaitNotification(north, "node_earning");
        });
    }

    private void failFabric() {
        north.awaitOffer();
        List<Attempt> hit = attempts();
        south.setAll(Condition.FABRIC_DOWN);
        outliveFault(south, "node_failed", hit);
        south.setAll(Condition.WELL);
        awaitNotification(south, "node_earning");
    }

    private void maintain() {
        south.awaitOffer();
        long fromS = nowS() + DAY_S;
        long untilS = fromS + 4 * HOUR_S;
        workloads.assertModelAnswersDuring(() -> {
            north.provider("schedule-maintenance --from %s --until %s --max-credit 1"
                    .formatted(Instant.ofEpochSecond(fromS), Instant.ofEpochSecond(untilS)));
            passQuietly(fromS - 2 * HOUR_S);
            stepUntilMoved(attempts());
            assertThat(team.notifications("maintenance")).isNotEmpty();
            passQuietly(fromS);
            north.powerOff();
            passQuietly(untilS);
            north.powerOn();
        });
    }

    private void reboot() {
        List<Attempt> hit = attempts();
        south.powerOff();
        long fromS = nowS();
        skipTo(fromS + STEP_S);
        south.powerOn();
        await("all start again", () -> areAllRunning() && attempts().stream().noneMatch(hit::contains));
        workloads.assertResumed();
        assertThat(attempts())
                .extracting(Attempt::leaseId)
                .isEqualTo(hit.stream().map(Attempt::leaseId).toList());
        hit.forEach(attempt -> assertUnbilled(attempt, fromS, fromS + STEP_S));
    }

    private void loseGpus() {
        north.awaitOffer();
        List<Attempt> before = attempts();
        List<Attempt> hit =
                before.stream().filter(attempt -> !"box".equals(attempt.name)).toList();
        hit.stream()
                .map(attempt -> workloads.gpuOf(attempt.name))
                .toList()
                .forEach(gpu -> south.driver.set(gpu, Condition.LOST));
        outliveFault(south, "gpu_unusable", hit);
        assertThat(attempts())
                .filteredOn(before::contains)
                .extracting(Attempt::name)
                .containsExactly("box");
    }

    private void runOutOfMoney() {
        long forecastS = team.call("grid.get_costs", Map.of())
                .at("/runways/0/money_until_s")
                .asLong();
        assertThat(team.notifications("runway"))
                .as("daily warnings")
                .hasSizeGreaterThanOrEqualTo(3)
                .extracting(each -> each.get("state").asString())
                .containsOnly("money");
        passQuietly(forecastS - 2 * HOUR_S);
        while (attempts().stream().anyMatch(Attempt::isRunning)) {
            assertThat(nowS()).isLessThan(forecastS + 2 * HOUR_S);
            step();
        }
        await("the job waits", () -> attempts().stream().allMatch(attempt -> attempt.leaseId == 0));
        // A power cycle of the idle host brings its lost GPUs back.
        south.powerOff();
        south.powerOn();
        awaitNotification(south, "node_earning");
        skipTo(nowS() + 2 * DAY_S);

        team.payIn(10 * DAILY_RENT);
        await("all start again", this::areAllRunning);
        workloads.assertResumed();
    }

    /** Follows a fault that has just begun, until the workloads that it has hit run on the other host. */
    private void outliveFault(ScriptedHost host, String notification, List<Attempt> hit) {
        long fromS = nowS();
        awaitNotification(host, notification);
        await(
                "the job stops, and the model has a new replica",
                () -> isModelSteady()
                        && attempts().stream().filter(hit::contains).allMatch(attempt -> "box".equals(attempt.name)));
        stepUntilMoved(hit);
        hit.forEach(attempt -> assertUnbilled(attempt, fromS, nowS()));
    }

    /** Steps the clock until some workloads have left their leases. Each move takes real time, for which the next step waits. */
    private void stepUntilMoved(List<Attempt> leaving) {
        List<Long> leaseIds = leaving.stream().map(Attempt::leaseId).toList();
        long limitS = nowS() + 2 * HOUR_S + STEP_S;
        while (attempts().stream().anyMatch(attempt -> leaseIds.contains(attempt.leaseId))) {
            assertThat(nowS()).isLessThan(limitS);
            step();
            await("all run", this::areAllRunning);
        }
        workloads.assertResumed();
    }

    /** The venue rejects a dispute of time in which it bills not even a second. The second in which a fault began is left out. */
    private void assertUnbilled(Attempt attempt, long fromS, long toS) {
        Map<String, ?> dispute =
                Map.of("lease_id", attempt.leaseId, "from_s", fromS + 1, "to_s", toS, "reason", "unusable");
        assertThatThrownBy(() -> team.call("grid.dispute", dispute), "%s is billed after %d", attempt, fromS)
                .hasMessageContaining("in which usage is reported");
    }

    /** Lets the last dispute windows pass, and checks that each lease has cost its metered time. */
    private long billedGpuS() {
        await("all leases are paid", () -> {
            skipTo(nowS() + HOUR_S);
            return team.call("grid.get_spending", Map.of())
                            .get("held")
                            .decimalValue()
                            .signum()
                    == 0;
        });
        long gpuS = 0;
        for (JsonNode lease : team.call("grid.get_leases", Map.of("count", 100)).get("leases")) {
            if ("H100".equals(lease.get("model").asString())) {
                long usedS = lease.get("used_s").asLong();
                BigDecimal rent =
                        BigDecimal.valueOf(usedS * PRICE).divide(BigDecimal.valueOf(HOUR_S), MathContext.DECIMAL64);
                assertThat(lease.get("billed").decimalValue())
                        .as("%s", lease)
                        .isCloseTo(rent, within(new BigDecimal("0.0001")));
                gpuS += usedS;
            }
        }
        return gpuS;
    }

    /** Skips prepaid days and then from renewal to renewal, and checks that nothing has started again. */
    private void passQuietly(long untilS) {
        List<Attempt> before = attempts();
        long atS = nowS();
        if (untilS - atS > 2 * DAY_S) {
            long prepaidS = untilS - HOUR_S;
            venue.awaitDueWork();
            for (Attempt attempt : before) {
                team.call("grid.extend", Map.of("lease_id", attempt.leaseId, "end_s", prepaidS));
            }
            awaitPaidAfterS(before, prepaidS - 1);
            while (atS < prepaidS - HOUR_S) {
                atS = Math.min(atS + DAY_S, prepaidS - STEP_S);
                skipTo(atS);
                venue.awaitDueWork();
            }
        }
        while (atS < untilS - STEP_S) {
            atS = Math.min(untilS, awaitPaidAfterS(before, atS + 2 * STEP_S) - STEP_S / 2);
            skipTo(atS);
        }
        awaitPaidAfterS(before, atS + 2 * STEP_S);
        assertThat(attempts()).isEqualTo(before);
    }

    /** Waits until all their leases have renewed beyond a time, and returns the first end. */
    private long awaitPaidAfterS(List<Attempt> attempts, long timeS) {
        long[] endS = {0};
        await("all renew", () -> {
            endS[0] = attempts.stream()
                    .mapToLong(each -> team.call("grid.get_lease", Map.of("lease_id", each.leaseId))
                            .get("end_s")
                            .asLong())
                    .min()
                    .orElseThrow();
            return endS[0] > timeS;
        });
        return endS[0];
    }

    private void awaitNotification(ScriptedHost host, String state) {
        await(host.name + " is notified of " + state, () -> host.isLastNotification(state));
    }

    private boolean areAllRunning() {
        List<Attempt> all = attempts();
        return all.stream().allMatch(Attempt::isRunning)
                && all.stream().map(Attempt::name).sorted().toList().equals(List.of("box", "llm", "train"))
                && isModelSteady();
    }

    private boolean isModelSteady() {
        return team.call("grid.get_services", Map.of())
                .at("/0/replicas")
                .findValuesAsString("state")
                .equals(List.of("ready"));
    }

    private List<Attempt> attempts() {
        return team.call("grid.get_jobs", Map.of("count", 100))
                .get("jobs")
                .valueStream()
                .filter(job ->
                        List.of("queued", "running").contains(job.get("state").asString()))
                .map(job -> new Attempt(
                        job.get("name").asString(),
                        job.get("lease_id").asLong(),
                        job.get("attempt").asInt(),
                        "running".equals(job.get("state").asString())))
                .toList();
    }

    private void await(String what, BooleanSupplier condition) {
        try {
            Poll.slowlyUntil(what, condition);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; " + team.call("grid.get_jobs", Map.of()), e);
        }
    }

    private void step() {
        venue.operate("clock", "--set", Instant.ofEpochSecond(nowS() + STEP_S), "--wait");
    }

    private void skipTo(long timeS) {
        venue.operate("clock", "--set", Instant.ofEpochSecond(timeS));
    }

    private long nowS() {
        JsonNode clock = ApiJson.MAPPER.readTree(venue.operate("clock", "--json"));
        return Instant.parse(clock.get("venueTime").asString()).getEpochSecond();
    }
}
