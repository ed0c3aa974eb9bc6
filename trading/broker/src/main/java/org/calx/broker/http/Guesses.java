package org.calx.broker.http;

import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.calx.broker.client.BrokerException;
import org.calx.gateway.rate.Callers;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rate.TokenBucket;

/** Limits wrong secrets by address. Loopback is exempt: it may be a proxy, behind which one stranger would lock everybody out. */
final class Guesses {
    private static final Rate WRONG = new Rate(20, 1);

    private final Callers<TokenBucket> addresses;

    Guesses(LongSupplier clockNs) {
        addresses = new Callers<>(() -> new TokenBucket(WRONG, clockNs));
    }

    /** A right secret costs nothing. @throws BrokerException without checking it, after too many wrong ones */
    boolean check(InetAddress from, BooleanSupplier isRight) {
        if (from.isLoopbackAddress()) {
            return isRight.getAsBoolean();
        }
        TokenBucket bucket = addresses.of(from.getHostAddress());
        synchronized (bucket) {
            if (!bucket.take()) {
                throw new BrokerException(
                        BrokerException.Reason.RATE_LIMIT, "too many wrong secrets from this address");
            }
            boolean right = isRight.getAsBoolean();
            if (right) {
                bucket.giveBack();
            }
            return right;
        }
    }
}
