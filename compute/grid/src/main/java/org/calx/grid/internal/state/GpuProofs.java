package org.calx.grid.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;

/** What a node has proved of its GPUs' identity and its capacity. It is stored with the node. Times are real, in seconds. */
public final class GpuProofs {
    private static final long LIFE_S = Duration.ofHours(1).toSeconds();

    /** When each GPU that is known to be able to attest last did so on this node, or 0; by its UUID in small letters. */
    public Map<String, Long> provedS = new TreeMap<>();

    /** Null if it has never been challenged. */
    public ChallengeResult lastChallenge;

    /** The challenges that it has failed since it last passed one. */
    public int failures;

    /** Whether those failures keep it without a grade. */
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
