package org.calx.grid.providers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.state.Node;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Notifier;
import org.calx.grid.state.parts.Supply;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.account.Notice;

/** Notifies a provider when a node stops earning against its will, and when it earns again. */
public final class NodeNotices {
    /** A node that was only warm or busy must stay well this long, so that one on the edge sends few notifications. */
    private static final long CALM_S = 3_600;

    /** How long a failed start counts, also after its workload has left. It outlasts the pauses between retries. */
    private static final long FAILED_START_S = 2 * CALM_S;

    /** A node's condition, whose name is the notification's state. */
    private enum Condition {
        NODE_EARNING(0),
        NODE_FAILED(0),
        GPU_UNUSABLE(0),
        NODE_SILENT(120),
        LEASE_UNDELIVERED(120),
        NODE_WITHHELD(120);

        /** How long it must last to be notified. */
        private final long minS;

        Condition(long minS) {
            this.minS = minS;
        }
    }

    private record Spell(Condition condition, long sinceS) {}

    private final Transactions transactions;
    private final GridClock clock;
    private final Notifier notifier;
    private final Supply supply;
    private final Customers customers;
    private Map<Long, Spell> spells = Map.of();

    /** Watches the nodes of this supply. */
    public NodeNotices(
            Transactions transactions, GridClock clock, Notifier notifier, Supply supply, Customers customers) {
        this.transactions = transactions;
        this.clock = clock;
        this.notifier = notifier;
        this.supply = supply;
        this.customers = customers;
    }

    /** Call it every few seconds. Nodes of one cluster that change together share a notification. */
    public void doWork() {
        long nowS = clock.nowS();
        Map<Long, Spell> present = new HashMap<>();
        List<Node> due = new ArrayList<>();
        for (Node node : supply.nodes().open()) {
            Spell before = spells.get(node.id);
            Condition condition = condition(node, nowS);
            boolean isUnstarted = node.silent || !supply.providers().isAdmitted(node.cluster);
            if (before == null && isUnstarted) {
                continue;
            }
            boolean isIntended =
                    node.hasMaintenance(nowS, nowS + 1) || !node.isListed(nowS + 1) && node.bookings.isEmpty();
            Spell spell = before != null && before.condition == condition && !isIntended
                    ? before
                    : new Spell(condition, nowS);
            present.put(node.id, spell);
            if (!isIntended && isDue(node, spell, nowS)) {
                due.add(node);
            }
        }
        spells = present;
        if (!due.isEmpty()) {
            transactions.transact(() -> {
                due.forEach(node -> send(node, present.get(node.id).condition, nowS));
                return null;
            });
        }
    }

    private Condition condition(Node node, long nowS) {
        if (node.isDown()) {
            return node.silent ? Condition.NODE_SILENT : Condition.NODE_FAILED;
        } else if (node.state == NodeState.DRAINING && node.unusableGpus() > 0) {
            return Condition.GPU_UNUSABLE;
        } else if (nowS - node.failedStartS < FAILED_START_S
                || node.bookings.stream().anyMatch(booking -> booking.covers(nowS) && booking.isUnusable())) {
            return Condition.LEASE_UNDELIVERED;
        }
        boolean isSold = node.isSellable(Enrolment.GradeClass.C, clock)
                && supply.providers().isAdmitted(node.cluster)
                && customers.maySell(node.accountId);
        return isSold ? Condition.NODE_EARNING : Condition.NODE_WITHHELD;
    }

    private static boolean isDue(Node node, Spell spell, long nowS) {
        Condition notified = node.notifiedStop == null ? Condition.NODE_EARNING : Condition.valueOf(node.notifiedStop);
        boolean isCalming = notified == Condition.NODE_WITHHELD && spell.condition == Condition.NODE_EARNING;
        return spell.condition != notified && nowS - spell.sinceS >= (isCalming ? CALM_S : spell.condition.minS);
    }

    private void send(Node node, Condition condition, long nowS) {
        node.notifiedStop = condition == Condition.NODE_EARNING ? null : condition.name();
        notifier.add(
                node.accountId,
                "cluster " + node.clusterId + " " + condition + " " + nowS,
                Notice.of(Notice.Topic.NODE).about(node.clusterId).inState(condition.name()));
    }
}
