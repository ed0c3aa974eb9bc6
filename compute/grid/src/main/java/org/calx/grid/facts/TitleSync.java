package org.calx.grid.facts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Draw;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Bookings;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.facts.ComputeFacts.Condition;
import org.calx.service.facts.ComputeFacts.LastChallenge;
import org.calx.service.facts.ComputeFacts.Machine;
import org.calx.service.facts.ComputeFacts.MachineList;
import org.calx.service.facts.ComputeFacts.MachineQuery;
import org.calx.service.facts.ComputeFacts.NodeOwner;
import org.calx.service.facts.SharedFacts;
import org.calx.service.method.ApiJson;
import org.calx.service.method.ServiceApi;

/** The finance service's call: it learns the state of the machines, and names the owners of those whose titles have changed hands. */
public record TitleSync(Transactions transactions, GridClock clock, Bookings bookings, Table<Node> nodes) {
    public void declare(ServiceApi api) {
        SharedFacts.MACHINES.serve(api, query -> transactions.transact(() -> answer(query)));
    }

    private MachineList answer(MachineQuery question) {
        question.owners().ifPresent(this::setOwners);
        List<Machine> machines = nodes.open().stream()
                .filter(node -> !node.spec.uuids().isEmpty())
                .map(this::machine)
                .toList();
        String digest = Digests.hex(ApiJson.MAPPER.writeValueAsString(machines));
        return new MachineList(digest, Optional.of(machines).filter(_ -> !digest.equals(question.digest())));
    }

    private Machine machine(Node node) {
        Condition graded = node.gradeExpiresS() > clock.realS() && !node.proofs.hasLapsed(clock.realS())
                ? Condition.WORKING
                : Condition.UNGRADED;
        return new Machine(
                node.id,
                node.accountId,
                node.spec.model(),
                node.cluster.simulated,
                node.isDown() ? Condition.DOWN : graded,
                node.gradeClass().name(),
                node.spec.grade().measuredS() + node.gradeShiftS,
                node.gradeExpiresS(),
                node.spec.uuids(),
                Optional.of(node.proofs.attested(clock.realS())),
                Optional.ofNullable(node.proofs.lastChallenge)
                        .map(last -> new LastChallenge(
                                last.provedUnits(),
                                last.failedUnits(),
                                last.timeS(),
                                node.proofs.hasLostGrade,
                                node.proofs.isProved(node.spec))));
    }

    private void setOwners(List<NodeOwner> owners) {
        Map<Long, NodeOwner> byNode = new HashMap<>();
        owners.forEach(owner -> byNode.put(owner.nodeId(), owner));
        for (Node node : List.copyOf(nodes.open())) {
            NodeOwner owner = byNode.getOrDefault(node.id, new NodeOwner(node.id, 0, false));
            if (node.ownerId != owner.account() || node.mixedOwners != owner.mixed()) {
                node.ownerId = owner.account();
                node.mixedOwners = owner.mixed();
                node.reclaimed = false;
                List.copyOf(node.bookings).forEach(this::redirect);
            }
        }
    }

    /** A lease keeps its node and price. Its time until now stays the former owner's. */
    private void redirect(Placement old) {
        long fromS = Math.max(clock.nowS(), old.fromS);
        if (old.payee != old.node.payee() && fromS < old.toS) {
            Placement rest = Placement.on(old.node, old.units, fromS, old.toS);
            rest.costMicros = old.costMicros;
            rest.draws = Draw.after(old.draws, fromS);
            old.draws = Draw.before(old.draws, fromS);
            old.cut(fromS, clock.nowS());
            // Its hours go on under the new owner, so an outage cannot keep anything from its agent.
            old.plannedToS = 0;
            old.lease.placements.add(rest);
            bookings.book(old.lease, rest);
        }
    }
}
