package org.calx.grid.providers;

import static org.calx.grid.state.OfferCalendar.ALL_NODES;
import static org.calx.grid.state.OfferCalendar.UNLISTED_S;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.money.Accruals;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Availability.ClusterOffer;
import org.calx.grid.protocol.internal.Availability.Listing;
import org.calx.grid.protocol.internal.Availability.MaintenanceView;
import org.calx.grid.protocol.internal.Availability.NodeOffer;
import org.calx.grid.protocol.internal.Availability.OfferTerms;
import org.calx.grid.protocol.internal.GpuHealth.NodeGpus;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Table;
import org.calx.grid.state.Texts;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.MarketPolicy;
import org.calx.grid.state.parts.OfferEnds;
import org.calx.grid.state.parts.Supply;
import org.calx.service.method.ApiException;

/** Sets and shows whether machines are listed, and until when. */
public record Listings(
        GridClock clock,
        MarketPolicy policy,
        Customers customers,
        Supply supply,
        Table<Lease> leases,
        Table<Instance> instances,
        OfferEnds offerEnds) {
    /** A time beyond this is one in milliseconds. */
    private static final long MAX_END_S = Instant.parse("2200-01-01T00:00:00Z").getEpochSecond();

    /** Lists or unlists a cluster, or one of its nodes. */
    public void set(Cluster cluster, OfferTerms terms) {
        String node = nodeName(cluster, terms.node());
        if (terms.endS().isPresent() && !terms.listed()) {
            throw ApiException.invalid("terms.end_s", "needs listed to be true");
        }
        if (terms.endS()
                .filter(endS -> endS <= clock.nowS() || endS > MAX_END_S)
                .isPresent()) {
            throw ApiException.invalid("terms.end_s", "must be a future time in seconds; unlist to stop at once");
        }
        cluster.calendar.endsS.keySet().removeIf(name -> !name.isEmpty() && !cluster.nodes.containsKey(name));
        cluster.calendar.endsS.remove(node);
        (terms.listed() ? terms.endS() : Optional.of(UNLISTED_S))
                .ifPresent(endS -> cluster.calendar.endsS.put(node, endS));
    }

    /**
     * The key of a node, or of all, in the cluster's calendar.
     *
     * @throws ApiException if the cluster has no such node
     */
    static String nodeName(Cluster cluster, Optional<String> node) {
        if (node.isPresent() && !cluster.nodes.containsKey(node.get())) {
            throw GridErrors.NOT_FOUND.because("the cluster has no node " + node.get());
        }
        return node.orElse(ALL_NODES);
    }

    /** Takes an agent's report of its nodes' GPUs. */
    public Enrolment.Outcome setGpus(Cluster cluster, List<NodeGpus> reports) {
        List<Enrolment.Rejection> rejected = new ArrayList<>();
        for (NodeGpus report : reports) {
            Node node = cluster.nodes.get(report.node());
            if (node == null) {
                rejected.add(new Enrolment.Rejection(report.node(), "it is not registered"));
            } else if (!report.equals(node.reportedGpus)) {
                node.reportedGpus = report;
            }
        }
        return new Enrolment.Outcome(reports.size() - rejected.size(), rejected);
    }

    /** Returns what a provider sees of its cluster's listing. */
    public ClusterOffer view(Cluster cluster) {
        long endS = cluster.calendar.endS(ALL_NODES);
        Map<Long, List<Instance>> keptByNode = instances.open().stream()
                .filter(each -> each.isPlaced() && each.clusterId == cluster.id && leases.get(each.diskLeaseId) != null)
                .collect(Collectors.groupingBy(each -> each.nodeId));
        return new ClusterOffer(
                cluster.id,
                endS != UNLISTED_S,
                date(endS),
                List.copyOf(cluster.features),
                maintenance(cluster),
                Amounts.decimal(Objects.requireNonNullElse(cluster.storagePriceMicros, policy.storagePriceMicros())),
                Amounts.decimal(keptByNode.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(each -> Accruals.micros(leases.get(each.diskLeaseId)))
                        .sum()),
                cluster.nodes.values().stream()
                        .map(node -> view(node, keptByNode.getOrDefault(node.id, List.of())))
                        .toList());
    }

    private NodeOffer view(Node node, List<Instance> kept) {
        long endS = node.cluster.calendar.endsS.getOrDefault(node.spec.name(), Long.MAX_VALUE);
        return new NodeOffer(
                node.spec.name(),
                node.silent ? NodeState.FAILED : node.state,
                Optional.ofNullable(whyWithdrawn(node)),
                endS != UNLISTED_S,
                date(endS),
                node.spec.units(),
                node.proofs.attested(clock.realS()).size(),
                kept.stream().mapToLong(each -> each.diskGb).sum(),
                disksUntilS(node, kept),
                Optional.ofNullable(node.reportedGpus).filter(_ -> !node.silent).map(NodeGpus::gpus),
                Optional.ofNullable(node.proofs.lastChallenge),
                Optional.of(node.proofs.missingPatches.entrySet().stream()
                                .map(patch -> patch.getKey() + " " + patch.getValue())
                                .toList())
                        .filter(patches -> !patches.isEmpty()));
    }

    /** It covers the disks that are sold, and those that can still be. */
    private Optional<Long> disksUntilS(Node node, List<Instance> kept) {
        long endS = node.cluster.calendar.endS(node.spec.name());
        if (endS == Long.MAX_VALUE) {
            return Optional.empty();
        }
        boolean sellsMore = endS > clock.nowS() && node.cluster.features.contains(Syncing.DISKS);
        return Stream.concat(
                        Stream.of(endS + OfferEnds.FETCH_S).filter(_ -> sellsMore),
                        kept.stream()
                                .map(each -> Math.max(leases.get(each.diskLeaseId).endS, offerEnds.maxDiskEndS(each))))
                .max(Long::compare);
    }

    private String whyWithdrawn(Node node) {
        long endS = node.cluster.calendar.endS(node.spec.name());
        if (node.silent) {
            return "its agent is silent";
        } else if (node.isDown() || node.state == NodeState.DRAINING) {
            return Optional.ofNullable(node.health)
                    .flatMap(health -> health.reason().map(Texts::line))
                    .orElse("its agent says so");
        } else if (endS <= clock.nowS()) {
            return endS == UNLISTED_S ? "it is unlisted" : "its offer has ended";
        } else if (node.hasMaintenance(clock.nowS(), clock.nowS() + 1)) {
            return "it is under maintenance";
        } else if (node.proofs.hasLostGrade) {
            return "it has failed two challenges, and must pass one";
        } else if (node.isVoided() || node.gradeExpiresS() <= clock.realS() && !node.isSellable(GradeClass.C, clock)) {
            return "it has no valid grade";
        } else if (node.mixedOwners || node.reclaimed) {
            return "another account has title to its GPUs";
        } else if (!node.isSellable(GradeClass.C, clock)) {
            return "its readings are unusual";
        } else if (!supply.providers().isAdmitted(node.cluster)) {
            return "the operator has not admitted the account as a provider";
        } else if (!customers.maySell(node.accountId)) {
            return "the account owes money, or is restricted";
        }
        return node.cluster.prices.keySet().stream().anyMatch(node.spec.model()::equalsIgnoreCase)
                ? null
                : "its model has no price";
    }

    /** One row for each cluster and model that is on offer. */
    public List<Listing> all() {
        return supply.clusters().open().stream()
                .filter(cluster -> customers.maySell(cluster.accountId)
                        && supply.providers().isAdmitted(cluster))
                .flatMap(cluster -> cluster.prices.keySet().stream().map(model -> listing(cluster, model)))
                .filter(listing -> listing.units() > 0)
                .toList();
    }

    private Listing listing(Cluster cluster, String model) {
        List<Node> nodes = cluster.pool(model).nodes.stream()
                .filter(node -> node.isSellable(GradeClass.C, clock) && node.isListed(clock.nowS() + 1))
                .toList();
        return new Listing(
                cluster.name,
                cluster.region,
                model,
                nodes.stream().mapToInt(node -> node.spec.units()).sum(),
                nodes.stream()
                        .mapToInt(node -> node.proofs.attested(clock.realS()).size())
                        .sum(),
                date(nodes.stream()
                        .mapToLong(node -> cluster.calendar.endS(node.spec.name()))
                        .max()
                        .orElse(0)),
                maintenance(cluster),
                nodes.stream()
                        .map(node -> node.proofs.lastChallenge)
                        .filter(Objects::nonNull)
                        .reduce(ChallengeResult::plus));
    }

    private List<MaintenanceView> maintenance(Cluster cluster) {
        return cluster.calendar.maintenance.stream()
                .filter(window -> window.toS() > clock.nowS())
                .map(window -> new MaintenanceView(
                        window.id(),
                        Optional.of(window.node()).filter(name -> !name.isEmpty()),
                        window.fromS(),
                        window.toS()))
                .toList();
    }

    private static Optional<Long> date(long endS) {
        return Optional.of(endS).filter(_ -> endS != UNLISTED_S && endS != Long.MAX_VALUE);
    }
}
