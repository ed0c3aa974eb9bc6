package org.calx.grid.providers;

import java.math.BigDecimal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.calx.api.internal.env.Environment;
import org.calx.grid.api.GridErrors;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.grid.state.GpuProofs;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Tenancies;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.facts.RelatedParties;
import org.calx.service.method.ApiException;
import org.calx.table.internal.Accelerator;
import org.calx.table.internal.Accelerators;

/**
 * Challenges all of a provider's idle devices at once, and judges the answers. Times are real, and a restart drops open challenges.
 *
 * <p>Only the venue's clock can prove a node. It cannot fail one, because a slow network looks the same as a slow device.
 */
public final class Challenges {
    /** Less than twice the work's time, so that one device cannot answer for two. */
    private static final long COMMIT_S = 58;

    private static final long ANSWER_S = 300;

    /** Keeps challenges below 0.5 % of a device's time. */
    private static final long MIN_PAUSE_S = Duration.ofHours(3).toSeconds();

    private static final long MAX_PAUSE_S = Duration.ofHours(8).toSeconds();

    /** How long a pass or a failure counts. */
    static final long RESULT_LIFE_S = Duration.ofDays(7).toSeconds();

    private static final int MAX_VERSION_CHARS = 100;

    /** JSON carries no larger number exactly. */
    private static final long MAX_SEED = 1L << 53;

    // Larger claims stay unproved, which bounds the cost of a check.
    private static final double MAX_CORE_TFLOPS = 1;
    private static final double MAX_GPU_TFLOPS = 10_000;
    private static final long MAX_GPU_MIB = 512 << 10;

    /** The share of its model's speed that a GPU of class B has. */
    private static final double MIN_MODEL_SHARE = 0.6;

    private final Transactions transactions;
    private final GridClock clock;
    private final Table<Node> nodes;
    private final Tenancies tenancies;
    private final GradeRules rules;
    private final ProofExpiry expiry;
    private final SecureRandom random = Environment.secureRandom();

    /** The next round of each account that has an agent which asks for challenges. */
    private final Map<Integer, Long> dueS = new TreeMap<>();

    private final Map<Long, Challenge> openByNode = new TreeMap<>();
    private CompletableFuture<Verdict> lastCheck = CompletableFuture.completedFuture(Verdict.NOT_PROVED);

    private enum Verdict {
        PROVED,
        NOT_PROVED,
        FAILED
    }

    private static final class Challenge {
        MatrixProduct product;
        Enrolment.NodeSpec spec;
        int accountId;
        long leaseId;
        long sentS;
        boolean isInTime;
        String root;
        List<Long> drawnRows = List.of();
        /** Null until the answer is complete. */
        CompletableFuture<Verdict> verdict;
    }

    /** Challenges the nodes of this table. */
    public Challenges(
            Transactions transactions,
            GridClock clock,
            Table<Node> nodes,
            Tenancies tenancies,
            RelatedParties relations,
            GradeRules rules) {
        this.transactions = transactions;
        this.clock = clock;
        this.nodes = nodes;
        this.tenancies = tenancies;
        this.rules = rules;
        expiry = new ProofExpiry(clock, relations);
    }

    /** Takes a node's versions and speed, and returns its challenge until that is judged. Call it outside a transaction. */
    public Challenging.OpenChallenge poll(Node node, Challenging.PollChallenge request) {
        Map<String, String> versions = request.versions();
        node.proofs.measuredTops = request.measuredTops().orElse(0);
        if (versions.entrySet().stream().anyMatch(each -> each.toString().length() > MAX_VERSION_CHARS)) {
            throw ApiException.invalid("versions", "has a version that is too long");
        }
        if (!versions.equals(node.proofs.versions)) {
            change(() -> node.proofs.versions = new TreeMap<>(versions));
            applyRules(node);
        }
        settle(node.id);
        long roundS = dueS.computeIfAbsent(node.accountId, _ -> nextRoundS());
        long leaseId = node.proofs.checkedLeaseId;
        if (leaseId != 0 && roundS > clock.realS() && !openByNode.containsKey(node.id)) {
            node.proofs.checkedLeaseId = 0;
            send(node, leaseId);
        }
        Optional<Challenge> open = Optional.ofNullable(openByNode.get(node.id));
        return new Challenging.OpenChallenge(
                open.map(each -> each.product),
                open.map(each -> each.leaseId).orElse(0L),
                node.cluster.nodes.values().stream()
                        .filter(other -> openByNode.containsKey(other.id))
                        .map(other -> other.spec.name())
                        .toList());
    }

    /** Takes a node's commitment, and draws the rows that it must open. */
    public Challenging.DrawnRows commit(Node node, Challenging.CommitRows request) {
        Challenge challenge = require(node, request.seed());
        if (challenge.root == null && challenge.verdict == null) {
            if (request.root().isPresent()) {
                challenge.root = request.root().get();
                challenge.isInTime = clock.realS() - challenge.sentS <= COMMIT_S;
                challenge.drawnRows = random.longs(Challenging.OPENED_ROWS, 0, challenge.product.totalRows())
                        .boxed()
                        .toList();
            } else {
                challenge.verdict = CompletableFuture.completedFuture(Verdict.FAILED);
            }
        }
        return new Challenging.DrawnRows(challenge.drawnRows);
    }

    /** Queues the check of a node's opened rows. Checks run one at a time, off the service's thread. */
    public void open(Node node, Challenging.OpenRows request) {
        Challenge challenge = require(node, request.seed());
        if (challenge.root == null || request.rows().size() != Challenging.OPENED_ROWS) {
            throw ApiException.invalid("rows", "must be the drawn rows, in base64");
        }
        if (challenge.verdict == null) {
            List<byte[]> rows = request.rows().stream().map(Challenges::decode).toList();
            lastCheck = lastCheck.handleAsync(
                    (_, _) -> check(challenge, rows),
                    work -> Environment.start(Thread.ofPlatform()
                            .daemon()
                            .name("calx-challenge-check")
                            .unstarted(work)));
            challenge.verdict = lastCheck.exceptionally(_ -> Verdict.NOT_PROVED);
        }
    }

    private static byte[] decode(Challenging.OpenedRow row) {
        try {
            return Base64.getDecoder().decode(row.data());
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid("rows", "must be the drawn rows, in base64");
        }
    }

    private Verdict check(Challenge challenge, List<byte[]> rows) {
        boolean isRight = IntStream.range(0, rows.size())
                .allMatch(at -> RowTree.verify(
                        challenge.product,
                        challenge.root,
                        challenge.drawnRows.get(at),
                        random.nextInt(MatrixProduct.BLOCKS),
                        rows.get(at)));
        if (!isRight) {
            return Verdict.FAILED;
        }
        return challenge.isInTime ? Verdict.PROVED : Verdict.NOT_PROVED;
    }

    private Challenge require(Node node, long seed) {
        return Optional.ofNullable(openByNode.get(node.id))
                .filter(challenge -> challenge.product.seed() == seed)
                .orElseThrow(() -> GridErrors.WRONG_STATE.because("the node has no such challenge"));
    }

    /** Ends the challenges that are over, and starts the rounds that are due. Call it every second. */
    public void doWork() {
        List.copyOf(openByNode.keySet()).forEach(this::settle);
        long realS = clock.realS();
        for (Map.Entry<Integer, Long> round : dueS.entrySet()) {
            int accountId = round.getKey();
            if (round.getValue() <= realS
                    && openByNode.values().stream().noneMatch(open -> open.accountId == accountId)) {
                round.setValue(nextRoundS());
                nodes.open().stream()
                        .filter(node -> node.accountId == accountId)
                        .toList()
                        .forEach(this::startRound);
            }
        }
    }

    /** A node that needs repair cannot answer, so it loses its proof as a silent one does. */
    private void startRound(Node node) {
        if (node.unusableGpus() == 0 && !node.hasMaintenance(clock.nowS(), clock.nowS() + COMMIT_S)) {
            send(node, 0);
        } else if (node.proofs.lastChallenge != null) {
            change(() -> {
                node.proofs.capacity = null;
                node.proofs.lastChallenge = new ChallengeResult(0, 0, clock.realS());
            });
        }
    }

    /** Ends a node's proof if it has expired, and applies the operator's rules, which may have changed. */
    public void applyRules(Node node) {
        expiry.step(node).ifPresent(this::change);
        Map<String, String> missing = rules.missingPatches(node);
        if (!missing.equals(node.proofs.missingPatches)) {
            change(() -> node.proofs.missingPatches = missing);
        }
        if (node.proofs.hasLostGrade && !rules.penalises(node)) {
            change(() -> node.proofs.hasLostGrade = false);
        }
    }

    private long nextRoundS() {
        return clock.realS() + random.nextLong(MIN_PAUSE_S, MAX_PAUSE_S);
    }

    private void send(Node node, long leaseId) {
        boolean isCores = Enrolment.CPU.equalsIgnoreCase(node.spec.model());
        double tflops = node.spec.grade().tflops().map(BigDecimal::doubleValue).orElse(0.0);
        long memoryMib = node.spec.memoryMib().orElse(0L);
        boolean isBounded = isCores ? tflops <= MAX_CORE_TFLOPS : tflops <= MAX_GPU_TFLOPS && memoryMib <= MAX_GPU_MIB;
        int units = units(node, leaseId);
        if (units > 0 && tflops > 0 && isBounded && fitsModel(node.spec, tflops, memoryMib)) {
            long seed = random.nextLong(1, MAX_SEED);
            Challenge challenge = new Challenge();
            challenge.product = isCores
                    ? MatrixProduct.forCores(seed, units, tflops)
                    : MatrixProduct.forGpus(seed, units, Math.max(tflops, node.proofs.measuredTops), memoryMib);
            challenge.accountId = node.accountId;
            challenge.spec = node.spec;
            challenge.leaseId = leaseId;
            challenge.sentS = clock.realS();
            openByNode.put(node.id, challenge);
        }
    }

    /** The work follows from the stated figures, so a small GPU could otherwise pass as any model. */
    private static boolean fitsModel(Enrolment.NodeSpec spec, double tflops, long memoryMib) {
        return Accelerators.builtIn().find(spec.model()).flatMap(Accelerator::reference).stream()
                .allMatch(model -> tflops >= MIN_MODEL_SHARE * model.tflops() && memoryMib >= model.memoryMib());
    }

    /** Counts the devices that a challenge may use: those of a lease without a workload, or for 0 the idle ones. */
    private int units(Node node, long leaseId) {
        long nowS = clock.nowS();
        if (leaseId != 0) {
            return isInUse(leaseId)
                    ? 0
                    : node.bookings.stream()
                            .filter(booking -> booking.lease.id == leaseId && booking.covers(nowS))
                            .mapToInt(booking -> booking.units)
                            .sum();
        }
        return node.freeUnits(nowS, nowS + COMMIT_S, false);
    }

    private boolean isInUse(long leaseId) {
        Lease lease = tenancies.leases().get(leaseId);
        long nowS = clock.nowS();
        return lease == null
                || !lease.isLive()
                || !lease.jobs.isEmpty()
                || lease.use.hasLoginProcesses
                || lease.drawnUnitS(nowS, nowS + 1) > 0;
    }

    private void settle(long nodeId) {
        Challenge challenge = openByNode.get(nodeId);
        if (challenge != null
                && challenge.leaseId != 0
                && challenge.verdict == null
                && challenge.root == null
                && isInUse(challenge.leaseId)) {
            // Its buyer has taken the devices back, so a missing answer is no evidence.
            openByNode.remove(nodeId);
            return;
        }
        if (challenge == null
                || (challenge.verdict == null
                        ? clock.realS() - challenge.sentS <= ANSWER_S
                        : !challenge.verdict.isDone())) {
            return;
        }
        openByNode.remove(nodeId);
        Verdict verdict = challenge.verdict == null ? Verdict.NOT_PROVED : challenge.verdict.join();
        Node node = nodes.get(nodeId);
        if (node != null && challenge.leaseId != 0) {
            change(() -> Optional.ofNullable(tenancies.leases().get(challenge.leaseId))
                    .ifPresent(lease -> addEvidence(lease, node.spec.name(), verdict)));
        } else if (node != null) {
            change(() -> judge(node, challenge, verdict));
        }
    }

    /** A tenant can slow its own devices, so this changes no grade. */
    private void addEvidence(Lease lease, String node, Verdict verdict) {
        tenancies
                .states()
                .note(
                        lease,
                        switch (verdict) {
                            case PROVED -> "node " + node + " passed a challenge";
                            case NOT_PROVED ->
                                "node " + node + " is not proved: no answer to a challenge arrived in time";
                            case FAILED -> "node " + node + " failed a challenge: its devices were wrong or too slow";
                        });
    }

    /** Silence ends the last proof too. Otherwise one machine could answer for two nodes in turn. */
    private void judge(Node node, Challenge challenge, Verdict verdict) {
        GpuProofs proofs = node.proofs;
        int units = challenge.product.devices();
        proofs.lastChallenge = new ChallengeResult(
                verdict == Verdict.PROVED ? units : 0, verdict == Verdict.FAILED ? units : 0, challenge.sentS);
        if (verdict != Verdict.PROVED) {
            proofs.capacity = null;
        } else if (units == challenge.spec.units()) {
            proofs.capacity = new GpuProofs.CapacityProof(challenge.sentS, challenge.spec);
            proofs.extensionS = 0;
            proofs.countedS = challenge.sentS;
            proofs.hasLostGrade = false;
        }
        if (verdict == Verdict.FAILED) {
            proofs.hasLostGrade |= challenge.sentS - proofs.failedS < RESULT_LIFE_S && rules.penalises(node);
            proofs.failedS = challenge.sentS;
            if (proofs.hasLostGrade) {
                // The agent then measures again, so a node that has become slower can pass at its new speed.
                node.voidedGradeS = node.spec.grade().measuredS();
            }
        }
    }

    private void change(Runnable change) {
        transactions.transact(() -> {
            change.run();
            return null;
        });
    }
}
