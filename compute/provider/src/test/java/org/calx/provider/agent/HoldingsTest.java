package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lease 1 has two whole nodes, and lends two GPUs to the workload of lease 2. */
class HoldingsTest {
    private static final int NODE_GPUS = 8;
    private static final long MOVE_S = 1_000;
    private static final long END_S = 2_000;

    private final Map<Long, List<Slot>> held = new HashMap<>();

    @Test
    void aWorkloadMovesBetweenTheNodesOfItsLender(@TempDir Path folder) {
        Disk.save(
                folder.resolve("draws.json"),
                new Drawing.ClusterDraws(List.of(
                        new Drawing.DrawnSlot(1, 2, "a", 2, 0, MOVE_S),
                        new Drawing.DrawnSlot(1, 2, "b", 2, MOVE_S, END_S))));
        Holdings holdings = new Holdings(engine(), new Journal(), folder);
        cycle(holdings, "a", 0);

        cycle(holdings, "b", MOVE_S);
        cycle(holdings, "b", MOVE_S + 1);

        assertThat(held.get(1L)).containsExactly(new Slot("a", 8), new Slot("b", 6));
        assertThat(held.get(2L)).containsExactly(new Slot("b", 2));
    }

    private static void cycle(Holdings holdings, String workloadsNode, long nowS) {
        holdings.hold(lease(2, new Slot(workloadsNode, 2)), nowS, () -> {});
        holdings.hold(lease(1, new Slot("a", NODE_GPUS), new Slot("b", NODE_GPUS)), nowS, () -> {});
    }

    private static Assignment lease(long id, Slot... slots) {
        return new Assignment(id, "tenant", "H100", List.of(slots), 0, END_S, false, Metering.RESERVATION);
    }

    /** An engine that can only hold leases, and gives no GPU to two of them. */
    private Engine engine() {
        return (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(),
                new Class<?>[] {Engine.class},
                (proxy, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : hold((Assignment) arguments[0]));
    }

    private List<Slot> hold(Assignment lease) {
        for (Slot slot : lease.slots()) {
            int taken = held.entrySet().stream()
                    .filter(other -> other.getKey() != lease.leaseId())
                    .flatMap(other -> other.getValue().stream())
                    .filter(other -> other.node().equals(slot.node()))
                    .mapToInt(Slot::units)
                    .sum();
            if (taken + slot.units() > NODE_GPUS) {
                throw new ToolException("node " + slot.node() + " is full");
            }
        }
        return held.put(lease.leaseId(), lease.slots());
    }
}
