package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.agent.internal.SteppedAgent;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * The real agent as a process of the simulation. A real one polls twice a second. To be cheap, this one cycles only
 * around a skip, for its heartbeat, and when something may have changed, and it delays skips until it has caught up.
 */
final class AgentProcess {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long STUCK_NS = TimeUnit.MINUTES.toNanos(1);

    /** Ends a run of cycles that each find more to do, as against a full disk. */
    private static final int MAX_CYCLES_IN_A_ROW = 20;

    /** Cycles before one skip, since each can end in a new second. */
    private static final int MAX_CATCH_UPS = 2;

    /** A lease renews within this time before its end. */
    private static final long RENEWAL_S = Draws.HOUR_S / 2;

    /** The venue takes a long skip for its own pause, so only short ones let it miss an agent. */
    private static final long SILENCE_S = 90;

    private static final long MAX_UNREPORTED_S = 6 * Draws.HOUR_S;
    private static final Set<String> PROGRESS =
            Set.of("public/grid.agent_report_job", "public/grid.agent_report_outputs", "public/grid.agent_move_disk");

    private final World world;
    private final Cluster cluster;
    private final String part;
    private final NavigableSet<Long> startsS = new TreeSet<>();
    private boolean isOn = true;
    private boolean isDue = true;
    private boolean isCycling;
    private int cyclesInARow;
    private int catchUps;
    private long cycledS;

    AgentProcess(World world, Cluster cluster) {
        this.world = world;
        this.cluster = cluster;
        part = "agent-" + cluster.name;
        world.venue().parts().add(part, this::run);
    }

    /** Makes it ask the venue before the next skip. */
    void wake() {
        isDue = true;
        cyclesInARow = 0;
        catchUps = 0;
    }

    /** Makes it cycle at a time, such as the start of a lease. */
    void expect(long startS) {
        startsS.add(startS);
    }

    boolean isOn() {
        return isOn;
    }

    void switchOff() {
        isOn = false;
        world.venue().parts().crash(part);
    }

    void switchOn() {
        switchOff();
        isOn = true;
        isCycling = false;
        wake();
        world.venue().parts().start(part);
    }

    /** The Unix second beyond which time must not skip. It also restarts a crashed agent, as systemd would. */
    long alarmS() {
        long nowS = world.now().getEpochSecond();
        if (!isOn) {
            return nowS - cycledS < SILENCE_S ? nowS + SILENCE_S / 3 : Long.MAX_VALUE;
        }
        if (!world.venue().parts().isRunning(part)
                && world.venue().parts().exits().stream().noneMatch(exit -> exit.startsWith(part))) {
            switchOn();
        }
        if (!isDue && !isCycling && cycledS < nowS && catchUps < MAX_CATCH_UPS) {
            // The market's timed work may have changed the plan since, without a call or a hold.
            catchUps++;
            isDue = true;
        }
        boolean isBehind = isCycling || hasWork() || nowS - cycledS > RENEWAL_S;
        if (isBehind && world.venue().parts().isRunning(part)) {
            return nowS;
        }
        long reportS = cluster.engine.held().isEmpty() && cluster.engine.disks().isEmpty()
                ? Long.MAX_VALUE
                : nowS - nowS % MAX_UNREPORTED_S + MAX_UNREPORTED_S;
        return cluster.engine
                .busyUntilS()
                .flatMap(endS -> LongStream.of(renewalS(endS), endS))
                .filter(atS -> atS > nowS)
                .reduce(Math.min(reportS, Objects.requireNonNullElse(startsS.higher(nowS), Long.MAX_VALUE)), Math::min);
    }

    /** A round time if there is one, so that leases share their stops. */
    private static long renewalS(long endS) {
        return endS - (endS % RENEWAL_S == 0 ? RENEWAL_S / 2 : endS % RENEWAL_S);
    }

    /** Also if a lease has started or ended since the last cycle. */
    private boolean hasWork() {
        long nowS = world.now().getEpochSecond();
        return isDue && cyclesInARow < MAX_CYCLES_IN_A_ROW
                || !startsS.subSet(cycledS, false, nowS, true).isEmpty()
                || cluster.engine.busyUntilS().anyMatch(endS -> cycledS < endS && endS <= nowS);
    }

    private int run() {
        HttpRpc http = new HttpRpc(world.venue().url());
        SteppedAgent agent = cluster.newAgent((method, params) -> observe(method, http.call(method, params)), http);
        long skippedNs = Environment.skippedNs();
        long heartbeatNs = 0;
        while (!Thread.currentThread().isInterrupted()) {
            Waits.parkNanos(TICK_NS);
            if (skippedNs != Environment.skippedNs()) {
                // The venue first does what has become due, such as renewals.
                skippedNs = Environment.skippedNs();
                wake();
            } else if (isOn && (hasWork() || Environment.nanoTime() >= heartbeatNs)) {
                long startNs = Environment.nanoTime();
                cycle(agent);
                // Agents whose calls all time out must leave a common gap for the next skip.
                long tookNs = Environment.nanoTime() - startNs;
                heartbeatNs = Environment.nanoTime() + (tookNs > STUCK_NS ? 4 * tookNs : HEARTBEAT_NS);
            }
        }
        return 0;
    }

    private void cycle(SteppedAgent agent) {
        cluster.beforeCycle.run();
        long changes = cluster.engine.changes();
        cycledS = world.now().getEpochSecond();
        cyclesInARow++;
        isDue = false;
        isCycling = true;
        agent.cycle();
        isCycling = false;
        isDue |= changes != cluster.engine.changes();
    }

    private JsonNode observe(String method, JsonNode result) {
        world.journal().onSuccess(method);
        isDue |= PROGRESS.contains(method);
        if (method.endsWith("agent_sync_draws")) {
            List<Drawing.DrawnSlot> draws = ApiJson.MAPPER
                    .treeToValue(result, Drawing.ClusterDraws.class)
                    .draws();
            draws.forEach(draw -> startsS.addAll(List.of(draw.fromS(), draw.toS())));
            cluster.engine.onDraws(draws);
        }
        result.at("/update/plan/leases")
                .forEach(lease -> expect(lease.get("start_s").asLong()));
        return result;
    }
}
