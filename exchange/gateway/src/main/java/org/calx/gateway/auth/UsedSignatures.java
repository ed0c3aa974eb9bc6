package org.calx.gateway.auth;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;

/**
 * Which signatures have served, for as long as their timestamps are good: each serves once, so a signed request that is sent
 * again, by its sender's network library or by whoever has heard it, does nothing. A signature covers timestamp, nonce and
 * request, so two requests are told apart by any of them. At most {@value #MAX_PER_KEY} are remembered for a key; above that
 * the key, and no other, waits until some are too old.
 */
final class UsedSignatures {
    static final int MAX_PER_KEY = 100_000;

    /** A timestamp may be ahead of the clock when it comes, and behind it when it ends. */
    private static final long REMEMBERED_MS = 2 * Authenticator.MAX_CLOCK_DIFFERENCE_MS;

    /** Per key: the first 64 bits of each signature and when it came, oldest first. */
    private final Map<String, LinkedHashMap<Long, Long>> byKey = new ConcurrentHashMap<>();

    /**
     * Uses a signature that is right and whose timestamp is good.
     *
     * @param signature hexadecimal, at least 16 digits
     * @param nowMs the gateway's clock, milliseconds since 1970-01-01
     * @throws RpcException {@link ErrorCode#INVALID_CREDENTIALS} if it has served, {@link ErrorCode#TOO_MANY_REQUESTS} if too
     *     many others have
     */
    void use(String keyId, String signature, long nowMs) {
        LinkedHashMap<Long, Long> used = byKey.computeIfAbsent(keyId, key -> new LinkedHashMap<>());
        long mark = Long.parseUnsignedLong(signature, 0, Long.BYTES * 2, 16);
        synchronized (used) {
            forget(used, nowMs - REMEMBERED_MS);
            if (used.containsKey(mark)) {
                throw new RpcException(
                        ErrorCode.INVALID_CREDENTIALS,
                        "this signature has served already; give every request a nonce of its own");
            }
            if (used.size() >= MAX_PER_KEY) {
                throw new RpcException(
                        ErrorCode.TOO_MANY_REQUESTS, "at most " + MAX_PER_KEY + " signatures of a key in two minutes");
            }
            used.put(mark, nowMs);
        }
    }

    private static void forget(Map<Long, Long> used, long beforeMs) {
        Iterator<Long> cameMs = used.values().iterator();
        while (cameMs.hasNext() && cameMs.next() < beforeMs) {
            cameMs.remove();
        }
    }
}
