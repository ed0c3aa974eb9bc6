package org.calx.gateway.session;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.calx.gateway.rate.Callers;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rate.TokenBucket;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.Method.Weight;
import org.calx.gateway.rpc.RpcException;

/**
 * Rates per key, and per address for who has no key. Who goes on above them is read more slowly: {@link #pauseMs} says for
 * how long not.
 */
public final class RateLimiter {
    /** Longest pause between two requests of a caller above its rate, milliseconds. */
    static final long MAX_PAUSE_MS = 256;

    /** Rejected requests that a caller may have before it counts as flooding. */
    private static final Rate REJECTIONS = new Rate(32, 2);

    private final GatewayLimits limits;
    private final Callers<Caller> callers;

    public RateLimiter(GatewayLimits limits, LongSupplier nanoTime) {
        this.limits = limits;
        callers = new Callers<>(() -> new Caller(nanoTime));
    }

    /** Counts a request. @throws RpcException {@link ErrorCode#TOO_MANY_REQUESTS} */
    public void count(String caller, Weight weight) {
        if (!callers.of(caller).take(weight)) {
            Rate rate = rate(weight);
            throw new RpcException(
                    ErrorCode.TOO_MANY_REQUESTS,
                    "at most %d at once and %d a second".formatted(rate.burst(), rate.perSecond()));
        }
    }

    /** Counts what was refused before it could be counted, as a question. */
    public void countRefused(String caller) {
        callers.of(caller).take(Weight.QUERY);
    }

    /**
     * How long to wait before the caller's next request is read, milliseconds: 0 within the rates, then 1, and twice as long
     * with each further request that is refused, to {@value #MAX_PAUSE_MS}.
     */
    public long pauseMs(String caller) {
        int refused = callers.of(caller).refusedInARow.get();
        return refused == 0 ? 0 : Math.min(1L << Math.min(refused - 1, Long.SIZE - 2), MAX_PAUSE_MS);
    }

    /** Whether the caller's last request was above its rate, as were many shortly before it. */
    public boolean isFlooding(String caller) {
        return callers.of(caller).isFlooding;
    }

    private Rate rate(Weight weight) {
        return switch (weight) {
            case QUERY -> limits.queries();
            case ORDER -> limits.orders();
            case CANCEL -> limits.cancels();
        };
    }

    private final class Caller {
        private final Map<Weight, TokenBucket> buckets = new EnumMap<>(Weight.class);
        private final AtomicInteger refusedInARow = new AtomicInteger();
        private final TokenBucket rejections;
        private volatile boolean isFlooding;

        Caller(LongSupplier nanoTime) {
            rejections = new TokenBucket(REJECTIONS, nanoTime);
            for (Weight weight : Weight.values()) {
                buckets.put(weight, new TokenBucket(rate(weight), nanoTime));
            }
        }

        boolean take(Weight weight) {
            boolean isWithin = buckets.get(weight).take();
            if (isWithin) {
                refusedInARow.set(0);
            } else {
                refusedInARow.incrementAndGet();
            }
            isFlooding = !isWithin && !rejections.take();
            return isWithin;
        }
    }
}
