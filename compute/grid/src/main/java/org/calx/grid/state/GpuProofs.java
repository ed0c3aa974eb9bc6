package org.calx.grid.state;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.annotation.Internal;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;

/** What a node has proved of its GPUs' identity and its capacity. It is stored with the node. Times are real, in seconds. */
@Internal
public final class GpuProofs {
    private static final long LIFE_S = Duration.ofHours(1).toSeconds();

    /** When each GPU that is known to be able to attest last did so on this node, or 0; by its UUID in small letters. */
    public Map<String, Long> provedS = new TreeMap<>();

    /** Null if it has never been challenged. */
    public ChallengeResult lastChallenge;

    /** When it last failed a challenge; 0 if it never has. */
    public long failedS;

    /** The last challenge that all its devices passed together; null once that has expired, or it has missed another. */
    public CapacityProof capacity;

    /** How much longer that proof lasts, because unrelated buyers have rented the node since. */
    public long extensionS;

    /** Up to when that rent is counted; 0 after a restart. */
    public transient long countedS;

    /** The speed of its GPUs at a challenge's work, as its agent has measured it; 0 if unknown. */
    public transient int measuredTops;

    /** Whether repeated failures keep it without a grade. */
    public boolean hasLostGrade;

    /** The versions that its agent reports, by program. */
    public Map<String, String> versions = new TreeMap<>();

    /** The min version of each program that is below the operator's patch level. */
    public Map<String, String> missingPatches = new TreeMap<>();

    /** The lease whose check waits for a challenge; 0 for none. */
    public transient long checkedLeaseId;

    /** What its GPUs must sign; null for nothing. */
    public transient byte[] nonce;

    public transient long nonceS;

    /** A passed challenge, and the registration for which its work was sized. */
    public record CapacityProof(long timeS, NodeSpec spec) {}

    /** Whether challenges have proved this registration of the node. Other devices or another speed need a new proof. */
    public boolean isProved(NodeSpec spec) {
        return capacity != null && claims(capacity.spec).equals(claims(spec));
    }

    private static List<Object> claims(NodeSpec spec) {
        return List.of(
                spec.model(),
                spec.units(),
                spec.uuids(),
                spec.memoryMib(),
                spec.grade().gradeClass(),
                spec.grade().tflops().map(BigDecimal::doubleValue));
    }

    /** The UUIDs whose proof is fresh. */
    public List<String> attested(long realS) {
        return provedS.keySet().stream()
                .filter(uuid -> realS - provedS.get(uuid) < LIFE_S)
                .toList();
    }

    /** Whether a GPU that is able to attest has no fresh proof, or challenges have cost the grade. */
    public boolean hasLapsed(long realS) {
        return hasLostGrade || attested(realS).size() < provedS.size();
    }
}
