package org.calx.consortium.internal.node;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.calx.consortium.Hash;
import org.calx.consortium.Rejection;
import org.calx.consortium.SignedEntry;
import org.calx.consortium.internal.rules.Machine;

/** Decides what may wait for a block and enter one. It verifies a signature once, though the engine shows each entry several times. */
final class Intake {
    /** The size of the engine's mempool. */
    static final int MEMPOOL_BYTES = 16 << 20;
    /** The code for an entry whose signer has used up its share of the mempool. No block holds it. */
    static final int BUSY = 1_000;

    private static final int MAX_CACHED_BYTES = 2 * MEMPOOL_BYTES;
    private static final int MAX_CACHED_SIGNATURES = 4_096;

    private record Parsed(ByteString bytes, SignedEntry entry, boolean isCached) {}

    private final Machine machine;
    private final Map<ByteString, SignedEntry> authentic = new LinkedHashMap<>();
    private final SequencedSet<Hash> verifiedSignatures = new LinkedHashSet<>();
    private final Map<Hash, Integer> waitingBytes = new HashMap<>();
    private long cachedBytes;
    private long waitingSinceNs;

    Intake(Machine machine) {
        this.machine = machine;
    }

    /** The code for the mempool: 0, {@link #BUSY} or that of a rejection. */
    int check(ByteString bytes, boolean isRecheck) {
        Parsed parsed = parse(bytes).orElse(null);
        if (parsed == null) {
            return Rejection.MALFORMED.code();
        }
        return screen(parsed)
                .map(Rejection::code)
                .orElseGet(() -> enqueue(parsed.entry.signer(), bytes.size(), isRecheck));
    }

    /** The entry, if it may enter the next block. */
    Optional<SignedEntry> admissible(ByteString bytes) {
        return parse(bytes).filter(parsed -> screen(parsed).isEmpty()).map(Parsed::entry);
    }

    /** The entry, if it is well formed and its signature is valid. */
    Optional<SignedEntry> authentic(ByteString bytes) {
        return parse(bytes).filter(this::isAuthentic).map(Parsed::entry);
    }

    /** After a block, the engine checks again what still waits. After its restart, nothing waits. */
    synchronized void reset(List<ByteString> decided) {
        decided.stream().filter(bytes -> authentic.remove(bytes) != null).forEach(bytes -> cachedBytes -= bytes.size());
        waitingBytes.clear();
    }

    /** How long entries have waited without any block being committed. */
    synchronized long waitingNs() {
        return waitingBytes.isEmpty() ? 0 : System.nanoTime() - waitingSinceNs;
    }

    /** The signature comes last, so that a stranger's entries cost little. */
    private Optional<Rejection> screen(Parsed parsed) {
        return machine.isDecided(parsed.entry)
                ? Optional.of(Rejection.DUPLICATE)
                : machine.screen(parsed.entry)
                        .or(() -> isAuthentic(parsed) ? Optional.empty() : Optional.of(Rejection.BAD_SIGNATURE));
    }

    /** Equal shares keep a member that floods the ledger from shutting out the votes to remove it. */
    private synchronized int enqueue(Hash signer, int size, boolean isRecheck) {
        int waiting = waitingBytes.getOrDefault(signer, 0);
        if (!isRecheck
                && waiting > 0
                && waiting + size > MEMPOOL_BYTES / machine.council().seats().size()) {
            return BUSY;
        }
        if (waitingBytes.isEmpty()) {
            waitingSinceNs = System.nanoTime();
        }
        waitingBytes.put(signer, waiting + size);
        return 0;
    }

    private Optional<Parsed> parse(ByteString bytes) {
        SignedEntry known = cached(bytes);
        try {
            return Optional.of(
                    new Parsed(bytes, known == null ? SignedEntry.parse(bytes.toByteArray()) : known, known != null));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private boolean isAuthentic(Parsed parsed) {
        if (parsed.isCached) {
            return true;
        }
        Hash signature = parsed.entry.signatureId();
        boolean valid = isVerified(signature) || parsed.entry.isAuthentic();
        if (valid) {
            remember(parsed.bytes, parsed.entry, signature);
        }
        return valid;
    }

    private synchronized SignedEntry cached(ByteString bytes) {
        return authentic.get(bytes);
    }

    private synchronized boolean isVerified(Hash signature) {
        return verifiedSignatures.contains(signature);
    }

    private synchronized void remember(ByteString bytes, SignedEntry entry, Hash signature) {
        if (verifiedSignatures.add(signature) && verifiedSignatures.size() > MAX_CACHED_SIGNATURES) {
            verifiedSignatures.removeFirst();
        }
        if (authentic.put(bytes, entry) == null) {
            cachedBytes += bytes.size();
        }
        for (Iterator<ByteString> oldest = authentic.keySet().iterator(); cachedBytes > MAX_CACHED_BYTES; ) {
            cachedBytes -= oldest.next().size();
            oldest.remove();
        }
    }
}
