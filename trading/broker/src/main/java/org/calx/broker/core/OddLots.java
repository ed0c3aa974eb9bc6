package org.calx.broker.core;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.broker.money.Amounts;

/**
 * Makes the accounts of allocated orders take turns at the lots that do not divide. Each account carries forward, by
 * instrument, the fraction that it got too little. A sale counts negatively, so it takes back what a purchase gave.
 */
final class OddLots {
    /** In millionths of a lot, by manager, account and instrument; for {@link #impose} by account. */
    final Map<String, Long> owed = new TreeMap<>();
    /** By order id, so that a correction splits the order the same way. */
    final Map<String, List<Long>> orderBias = new TreeMap<>();

    /** Splits by largest remainder, to which each account's bias is added. */
    static long[] split(long lots, Map<String, Long> allocation, List<Long> bias) {
        long[] weights = allocation.values().stream().mapToLong(Long::longValue).toArray();
        if (bias.isEmpty()) {
            return Amounts.split(lots, weights);
        }
        long[] exact = exact(lots, allocation);
        long[] parts =
                LongStream.of(exact).map(share -> share / Amounts.MILLION).toArray();
        IntStream.range(0, parts.length)
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(i -> exact[i] % Amounts.MILLION == 0)
                        .thenComparingLong(i -> -(exact[i] % Amounts.MILLION) - bias.get(i)))
                .limit(lots - LongStream.of(parts).sum())
                .forEach(i -> parts[i]++);
        return parts;
    }

    /** Splits lots that no order has asked for, such as those of an assignment or a close-out. */
    long[] impose(long lots, Map<String, Long> heldLots) {
        List<String> keys = heldLots.keySet().stream().map(name -> "* " + name).toList();
        long[] parts = split(
                lots,
                heldLots,
                keys.stream().map(key -> owed.getOrDefault(key, 0L)).toList());
        long[] exact = exact(lots, heldLots);
        for (int i = 0; i < parts.length; i++) {
            owed.merge(keys.get(i), exact[i] - parts[i] * Amounts.MILLION, Long::sum);
        }
        owed.values().removeIf(micros -> micros == 0);
        return parts;
    }

    private static long[] exact(long lots, Map<String, Long> allocation) {
        long sum = allocation.values().stream().mapToLong(Long::longValue).sum();
        return allocation.values().stream()
                .mapToLong(weight -> Amounts.floor(lots * Amounts.MILLION, weight, sum))
                .toArray();
    }

    private static String key(Parent parent, Client owner) {
        return parent.client.name() + " " + owner.name() + " " + parent.market.name();
    }

    List<Long> bias(Parent parent) {
        return parent.owners.stream()
                .map(owner -> parent.side.sign() * owed.getOrDefault(key(parent, owner), 0L))
                .toList();
    }

    /** Counts the order as filled, so that orders that are open together take turns too. */
    void onAccepted(Parent parent) {
        if (!parent.bias.isEmpty()) {
            orderBias.put(Long.toString(parent.id), parent.bias);
            count(parent, parent.request.lots(), 1);
        }
    }

    void onEnded(Parent parent) {
        if (!parent.bias.isEmpty()) {
            count(parent, parent.request.lots(), -1);
            count(parent, parent.netLots(), 1);
        }
    }

    private void count(Parent parent, long lots, int sign) {
        long[] exact = exact(lots, parent.parameters.allocation());
        long[] parts = parent.shares(lots);
        for (int i = 0; i < parts.length; i++) {
            owed.merge(
                    key(parent, parent.owners.get(i)),
                    sign * parent.side.sign() * (exact[i] - parts[i] * Amounts.MILLION),
                    Long::sum);
        }
        owed.values().removeIf(micros -> micros == 0);
    }
}
