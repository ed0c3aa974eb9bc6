package org.calx.cluster;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.calx.api.client.internal.Wakeups;

/**
 * The media driver of a hosted node, as the archive calls it in each duty cycle. Commands from the node's own process do not pass the
 * driver, and each of its turns asks every socket for packets, so it gets few turns unless the node is kept awake.
 */
final class PacedDriver implements Agent {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final AgentInvoker driver;
    private final Wakeups wakeups;
    private long turnNs = System.nanoTime();

    PacedDriver(AgentInvoker driver, Wakeups wakeups) {
        this.driver = driver;
        this.wakeups = wakeups;
    }

    @Override
    public int doWork() {
        long nowNs = System.nanoTime();
        if (nowNs - turnNs < INTERVAL_NS && !wakeups.isAwake()) {
            return 0;
        }
        int work = driver.invoke();
        turnNs = work > 0 ? turnNs : nowNs;
        return work;
    }

    @Override
    public String roleName() {
        return "paced-driver";
    }
}
