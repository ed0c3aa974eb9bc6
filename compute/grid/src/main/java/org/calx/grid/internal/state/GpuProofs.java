package org.calx.grid.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a node's GPUs have proved of their identity. It is stored with the node. Times are real, in seconds. */
public final class GpuProofs {
    private static final long LIFE_S = Duration.ofHours(1).toSeconds();

    /** When each GPU that is known to be able to attest last did so on this node, or 0; by its UUID in small letters. */
    public Map<String, Long> provedS = new TreeMap<>();

    /** The open challenge; null for none. */
    public transient byte[] nonce;

    public transient long nonceS;

    /** The UUIDs whose proof is fresh. */
    public List<String> attested(long realS) {
        return provedS.keySet().stream()
                .filter(uuid -> realS - provedS.get(uuid) < LIFE_S)
                .toList();
    }

    /** Whether a GPU that is able to attest has no fresh proof. */
    public boolean hasLapsed(long realS) {
        return attested(realS).size() < provedS.size();
    }
}
