package org.calx.acceptance.simulator.venue.market.finance;

import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;

/** Exact arithmetic on micros. Rates and other fractions are in millionths. */
final class Arithmetic {
    static final long ONE = 1_000_000;
    static final long CENT = 10_000;
    static final long HOUR_S = 3_600;
    static final long DAY_S = 86_400;

    private Arithmetic() {}

    /** Returns {@code amount * part / whole}, rounded towards zero; 0 if the whole is 0. */
    static long share(long amount, long part, long whole) {
        BigInteger product = BigInteger.valueOf(amount).multiply(BigInteger.valueOf(part));
        return whole == 0 ? 0 : product.divide(BigInteger.valueOf(whole)).longValueExact();
    }

    static long times(long amount, long millionths) {
        return share(amount, millionths, ONE);
    }

    static long upToCent(long micros) {
        return Math.ceilDiv(micros, CENT) * CENT;
    }

    static long total(Map<?, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Divides an amount in proportion to weights, so that no micro remains. */
    static <K> Map<K, Long> shares(long micros, Map<K, Long> weights) {
        Map<K, Long> parts = new LinkedHashMap<>();
        long leftWeight = total(weights);
        for (K key : weights.keySet()) {
            parts.put(key, share(micros - total(parts), weights.get(key), leftWeight));
            leftWeight -= weights.get(key);
        }
        return parts;
    }

    static long plusMonths(long timeS, long months) {
        return Instant.ofEpochSecond(timeS)
                .atOffset(ZoneOffset.UTC)
                .plusMonths(months)
                .toEpochSecond();
    }
}
