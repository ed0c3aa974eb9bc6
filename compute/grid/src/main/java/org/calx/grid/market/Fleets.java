package org.calx.grid.market;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Selling.ClusterView;
import org.calx.grid.api.Selling.Fleet;
import org.calx.grid.api.Selling.NodeView;
import org.calx.grid.money.Bills;
import org.calx.grid.money.Escrow;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Node;
import org.calx.grid.state.Texts;
import org.calx.model.RejectReason;

/** What a provider sees of its machines and money, and its bond. */
public final class Fleets {
    private final Grid grid;
    private final Bills bills;
    private final GridJournal journal;

    /** Shows the providers of this grid. */
    public Fleets(Grid grid, Bills bills, Escrow escrow) {
        this.grid = grid;
        this.bills = bills;
        journal = escrow.journal();
    }

    /** An account's clusters, earnings and bond. */
    public Fleet fleet(int accountId) {
        Account account = Objects.requireNonNullElseGet(grid.accounts.get(accountId), Account::new);
        return new Fleet(
                grid.clusters.open().stream()
                        .filter(cluster -> cluster.accountId == accountId)
                        .map(this::view)
                        .toList(),
                Amounts.decimal(bills.earnedMicros(accountId, false)),
                Amounts.decimal(bills.earnedMicros(accountId, true)),
                Amounts.decimal(account.owedMicros),
                Amounts.decimal(account.bondMicros),
                Amounts.decimal(account.bondCommittedMicros));
    }

    private ClusterView view(Cluster cluster) {
        Collection<Node> nodes = cluster.nodes.values();
        return new ClusterView(
                cluster.id,
                cluster.name,
                cluster.region,
                cluster.engine,
                cluster.simulated,
                nodes.size(),
                (int) nodes.stream().filter(node -> !node.isDown()).count(),
                nodes.stream().mapToInt(node -> node.spec.units()).sum(),
                nodes.stream()
                        .mapToInt(node -> node.bookedUnits(grid.nowS(), false))
                        .sum(),
                List.copyOf(cluster.prices.values()));
    }

    /** A cluster's nodes by name. */
    public List<NodeView> nodes(Cluster cluster) {
        return cluster.nodes.values().stream().map(this::view).toList();
    }

    private NodeView view(Node node) {
        NodeHealth health = node.silent || node.health == null
                ? NodeHealth.of("", node.state, node.silent ? "silent" : null)
                : node.health;
        return new NodeView(
                node.spec.name(),
                node.spec.model(),
                node.spec.units(),
                node.bookedUnits(grid.nowS(), false),
                node.gradeClass(),
                node.gradeExpiresS(),
                node.silent ? NodeState.FAILED : node.state,
                health.reason().map(Texts::line),
                health.temperatureC(),
                health.powerW(),
                health.utilisationPercent(),
                node.silent ? 0 : node.twin.healthIndex(grid.nowS()),
                (int) Math.round(100 * node.twin.failureRisk(grid.nowS())),
                List.copyOf(node.twin.anomalies()));
    }

    /** Lowers the bond at once, or asks the exchange to hold more. */
    public void setBond(int accountId, BigDecimal amount) {
        long micros = Amounts.micros("amount", amount);
        Account account = grid.account(accountId);
        if (micros == account.bondMicros + account.bondPendingMicros) {
            return;
        }
        if (micros < account.bondCommittedMicros || account.bondPendingMicros > 0) {
            throw GridErrors.WRONG_STATE.because(
                    account.bondPendingMicros > 0
                            ? "the exchange has yet to answer the last change"
                            : Amounts.decimal(account.bondCommittedMicros) + " of the bond backs open leases");
        }
        if (micros > account.bondMicros) {
            account.bondPendingMicros = micros - account.bondMicros;
            journal.requestHold(Escrow.Kind.BOND, Purpose.BOND, Held.bond(account), account.bondPendingMicros);
        } else {
            journal.release(Purpose.BOND, Held.bond(account), account.bondMicros - micros);
        }
    }

    /** Takes the exchange's answer to a rise of a bond. */
    public void onHold(Escrow.Movement hold, RejectReason reason) {
        Account account = grid.account(hold.accountId());
        account.bondPendingMicros = 0;
        journal.confirmHold(Purpose.BOND, Held.bond(account), reason == RejectReason.NONE ? hold.micros() : 0);
    }
}
