package org.calx.grid.state;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.api.internal.Needing.Platform;
import org.calx.grid.protocol.Syncing;
import org.calx.service.method.ApiException;

/** Compares needs with machines. A need is a feature of a cluster, such as {@code network}, or a condition on a node, such as {@code cuda>=12.8}. */
@Internal
public final class Needs {
    /** The word with which a buyer drops the needs that come from a template, an image's name or a script. */
    public static final String UNCHECKED = "unchecked";

    /** The need for a node that has a proof from challenges. */
    private static final String PROVED = "proved";

    private static final int MAX_CHARS = 100;
    private static final String GPU = "(" + String.join("|", Platforms.gpuNames()) + ")";
    private static final Pattern STATED = Pattern.compile(
            "network|own-kernel|vm|rdma|proved|unchecked|(cuda|driver)[<>]=\\d{1,4}(\\.\\d{1,4}){0,2}|processor=(amd64|arm64)|gpu!?="
                    + GPU + "(/" + GPU + ")*");

    private Needs() {}

    /**
     * The needs that a buyer or an operator has written, in their stored form.
     *
     * @throws ApiException naming the one that is wrong
     */
    public static Set<String> read(Collection<String> written) {
        if (written.size() > Needing.MAX_NEEDS) {
            throw ApiException.invalid("needs", "must be at most " + Needing.MAX_NEEDS);
        }
        Set<String> needs = new TreeSet<>();
        for (String text : written) {
            String need = Platforms.withOciNames(text.toLowerCase(Locale.ROOT).strip());
            if (need.length() > MAX_CHARS
                    || !STATED.matcher(need.replaceAll(" *([<>!]?=) *", "$1")).matches()) {
                throw ApiException.invalid(
                        "needs",
                        "must be such as network, own-kernel, cuda>=12.8, driver>=570, processor=arm64 or gpu=hopper/ada, not "
                                + Texts.line(text.substring(0, Math.min(text.length(), MAX_CHARS)))
                                + (need.startsWith("gpu")
                                        ? "; gpu takes " + String.join(", ", Platforms.gpuNames())
                                        : "; in a shell, put it in quotes"));
            }
            needs.add(need.replace(" ", ""));
        }
        return needs;
    }

    /** What a buyer has stated, with what the venue has inferred unless the buyer has turned that off. */
    public static Set<String> combine(Collection<String> stated, Collection<String> inferred) {
        Set<String> needs = new TreeSet<>(stated);
        if (!needs.remove(UNCHECKED)) {
            needs.addAll(inferred);
        }
        return needs;
    }

    /** Whether the nodes of one cluster can differ in a need. */
    public static boolean isOfNode(String need) {
        return need.contains("=") || PROVED.equals(need);
    }

    /** Whether a cluster has the features among these needs. */
    public static boolean areMetBy(Cluster cluster, Collection<String> needs) {
        return needs.stream().allMatch(need -> isOfNode(need) || cluster.supports(need));
    }

    /** A cluster's features, with {@code proved} if that holds for all its nodes. Its agent cannot claim that one. */
    public static List<String> offeredBy(Cluster cluster) {
        Set<String> offered = new TreeSet<>(cluster.features);
        offered.remove(PROVED);
        if (cluster.supports(Syncing.RDMA)) {
            offered.add(Syncing.RDMA);
        }
        if (!cluster.nodes.isEmpty()
                && cluster.nodes.values().stream().allMatch(node -> areMetBy(node, Set.of(PROVED)))) {
            offered.add(PROVED);
        }
        return List.copyOf(offered);
    }

    /** Whether a node and its cluster meet all of them. */
    public static boolean areMetBy(Node node, Collection<String> needs) {
        return needs.isEmpty() || unmet(node, needs).isEmpty();
    }

    /** What the nodes of a rented lease no longer have of the needs with which it was rented. Rented devices cannot renew a proof. */
    public static Optional<String> withdrawn(Lease lease, long nowS) {
        return lease.origin == Lease.Origin.JOB
                ? Optional.empty()
                : unmet(
                        lease,
                        nowS,
                        lease.minShare.needs().stream()
                                .filter(need -> !PROVED.equals(need))
                                .toList());
    }

    /** Why one of a lease's nodes does not meet them. */
    public static Optional<String> unmet(Lease lease, long nowS, Collection<String> needs) {
        return needs.isEmpty()
                ? Optional.empty()
                : lease.current(nowS).stream()
                        .filter(placement -> placement.node != null)
                        .flatMap(placement -> unmet(placement.node, needs).stream())
                        .findFirst();
    }

    /** Why a node does not meet them, as a sentence for the buyer. */
    public static Optional<String> unmet(Node node, Collection<String> needs) {
        return needs.stream()
                .flatMap(need ->
                        (isOfNode(need) ? unmetCondition(node, need) : unmetFeature(node.cluster, need)).stream())
                .findFirst();
    }

    private static Optional<String> unmetFeature(Cluster cluster, String need) {
        return cluster.supports(need)
                ? Optional.empty()
                : Optional.of("it needs " + need + ", and the provider "
                        + switch (need) {
                            case Syncing.NETWORK -> "gives no internet access";
                            case Syncing.OWN_KERNEL -> "gives tenants no kernel of their own";
                            case Syncing.VM -> "runs no virtual machines";
                            case Syncing.RDMA -> "gives jobs no RDMA adapters";
                            default -> "does not support that";
                        });
    }

    private static Optional<String> unmetCondition(Node node, String need) {
        if (PROVED.equals(need)) {
            return Optional.of(
                            "it needs a proved node, and this one has not recently passed a challenge with all its devices")
                    .filter(_ -> !node.proofs.isProved(node.spec));
        }
        Platform has = Platforms.of(node);
        if (need.startsWith(ImageNeeds.PREFIX)) {
            return ImageNeeds.unmet(has, need);
        }
        String[] parts = need.split("=", 2);
        String value = parts[1];
        Optional<String> actual =
                switch (parts[0]) {
                    case "cuda>", "cuda<" -> has.cuda();
                    case "driver>", "driver<" -> has.driver();
                    case "processor" -> has.processor();
                    default -> has.gpuArchitecture().or(has::gpuVendor);
                };
        boolean isNamed = Stream.of(actual, has.gpuVendor())
                .flatMap(Optional::stream)
                .anyMatch(List.of(value.split("/"))::contains);
        boolean isMet =
                switch (parts[0]) {
                    case "cuda>", "driver>" ->
                        actual.filter(version -> Platforms.isAtLeast(version, value))
                                .isPresent();
                    case "cuda<", "driver<" ->
                        actual.filter(version -> Platforms.isAtLeast(value, version) || version.startsWith(value + "."))
                                .isPresent();
                    case "gpu!" -> !isNamed;
                    default -> isNamed;
                };
        return isMet
                ? Optional.empty()
                : Optional.of("it needs " + need + ", and the node "
                        + actual.map("has "::concat).orElse("reports none"));
    }
}
