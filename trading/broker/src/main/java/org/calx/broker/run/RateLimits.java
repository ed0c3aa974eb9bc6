package org.calx.broker.run;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.calx.broker.client.BrokerException;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rate.TokenBucket;

/** Each user's requests over all protocols. Kinds are counted apart, so that a client at its limit can still cancel. Thread-safe. */
final class RateLimits {
    enum Kind {
        ORDERS,
        CANCELS,
        QUERIES
    }

    private record Key(String user, Kind kind) {}

    private final Map<Key, TokenBucket> buckets = new ConcurrentHashMap<>();
    private final Rate rate;
    private final LongSupplier clockNs;

    RateLimits(Rate rate, LongSupplier clockNs) {
        this.rate = rate;
        this.clockNs = clockNs;
    }

    /** Makes the request, or rejects it before it reaches the broker's thread and journal. */
    <T> CompletableFuture<T> call(String user, Kind kind, Supplier<CompletableFuture<T>> request) {
        return buckets.computeIfAbsent(new Key(user, kind), _ -> new TokenBucket(rate, clockNs))
                        .take()
                ? request.get()
                : CompletableFuture.failedFuture(new BrokerException(
                        BrokerException.Reason.RATE_LIMIT,
                        "at most %d %s at once and %d a second"
                                .formatted(rate.burst(), kind.name().toLowerCase(Locale.ROOT), rate.perSecond())));
    }
}
