package org.calx.finance.fund;

import java.util.Map;
import java.util.TreeMap;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;
import org.calx.model.AccountStatus;

/** Remembers who bore what a fund has paid for another account's default, and owes them what comes back. */
record Haircuts(Books books, Fund fund) {
    /** Shares a payment among the owners of units, and those whose redemption is not final. */
    void onPaid(int defaulterId, long micros, Map<Integer, Long> unitsByOwner) {
        Map<Integer, Long> stakes = new TreeMap<>();
        unitsByOwner.forEach((account, units) -> stakes.put(account, units * fund.navMicros));
        fund.deals.forEach((account, deal) -> stakes.merge(account, Math.max(0, deal.valueMicros), Long::sum));
        shares(micros, sum(stakes) > 0 ? stakes : fund.owed)
                .forEach((account, part) -> fund.addHaircut(defaulterId, account, part));
    }

    /** A closed account can receive nothing, so the fund keeps its share. */
    void onRepaid(int defaulterId, long micros) {
        Map<Integer, Long> losses = fund.haircuts.getOrDefault(defaulterId, new TreeMap<>());
        shares(Math.min(micros, sum(losses)), losses).forEach((account, part) -> {
            fund.addHaircut(defaulterId, account, -part);
            if (books.venue.accounts().find(account).stream()
                    .noneMatch(view -> view.status() == AccountStatus.CLOSED)) {
                fund.owe(account, part);
            }
        });
    }

    private static Map<Integer, Long> shares(long micros, Map<Integer, Long> weights) {
        Map<Integer, Long> shares = new TreeMap<>();
        long leftMicros = micros;
        long leftWeight = sum(weights);
        for (Map.Entry<Integer, Long> weight : weights.entrySet()) {
            long part = leftWeight == 0 ? 0 : Money.share(leftMicros, weight.getValue(), leftWeight);
            leftMicros -= part;
            leftWeight -= weight.getValue();
            if (part > 0) {
                shares.put(weight.getKey(), part);
            }
        }
        return shares;
    }

    private static long sum(Map<Integer, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }
}
