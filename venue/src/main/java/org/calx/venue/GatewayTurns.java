package org.calx.venue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Lets a cluster's reconfigured gateways restart one at a time. Hosts agree without a message: a gateway waits until the others have been
 * ready for a time that grows with its number, and starts that wait again whenever one of them stops or returns.
 */
final class GatewayTurns {
    /** Above the time in which a change reaches the other hosts. */
    private static final long STEP_NS = Duration.ofSeconds(5).toNanos();

    /** A gateway that has not been ready for this long is taken to be down, and not restarting. */
    private static final long DOWN_NS = Duration.ofMinutes(1).toNanos();

    /** One that keeps failing must not hold a change back for ever. */
    private static final long MAX_WAIT_NS = Duration.ofMinutes(5).toNanos();

    /** @param steadyNs since when the same other gateways are {@code ready} */
    private record Wait(long startNs, long steadyNs, List<Integer> ready) {}

    private final Predicate<VenueProcess> isReady;
    private final Map<String, VenueProcess> running = new HashMap<>();
    private final Map<String, Wait> waits = new HashMap<>();

    GatewayTurns(Predicate<VenueProcess> isReady) {
        this.isReady = isReady;
    }

    /**
     * The processes to run now: those that are wanted, with the earlier revision of each gateway that has to wait.
     *
     * @param all the processes of all hosts
     * @param nowNs a monotonic clock
     */
    List<VenueProcess> due(List<VenueProcess> wanted, List<VenueProcess> all, long nowNs) {
        Map<String, VenueProcess> before = Map.copyOf(running);
        running.clear();
        boolean isRestarting = false;
        for (VenueProcess gateway : gateways(wanted)) {
            VenueProcess old = before.getOrDefault(gateway.name(), gateway);
            if (old.equals(gateway)) {
                waits.remove(gateway.name());
            } else if (!isRestarting && hasTurn(gateway, all, nowNs)) {
                isRestarting = true;
                waits.clear();
                old = gateway;
            }
            running.put(gateway.name(), old);
        }
        return wanted.stream()
                .map(process -> running.getOrDefault(process.name(), process))
                .toList();
    }

    private boolean hasTurn(VenueProcess gateway, List<VenueProcess> all, long nowNs) {
        List<VenueProcess> others = gateways(all).stream()
                .filter(other -> other.node() != gateway.node())
                .toList();
        if (others.isEmpty() || !isReady.test(gateway)) {
            return true;
        }
        List<Integer> ready =
                others.stream().filter(isReady).map(VenueProcess::node).toList();
        Wait wait = waits.merge(
                gateway.name(),
                new Wait(nowNs, nowNs, ready),
                (known, _) -> known.ready().equals(ready) ? known : new Wait(known.startNs(), nowNs, ready));
        long ownNs = gateway.node() * STEP_NS;
        return nowNs - wait.steadyNs() >= ownNs + (ready.size() < others.size() ? DOWN_NS : 0)
                || nowNs - wait.startNs() >= MAX_WAIT_NS + gateway.node() * DOWN_NS;
    }

    private static List<VenueProcess> gateways(List<VenueProcess> processes) {
        return processes.stream()
                .filter(process -> process.kind() == Deployment.Admin.GATEWAY)
                .toList();
    }
}
