package org.calx.finance.fund;

import java.util.Map;
import java.util.TreeMap;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;

/**
 * Remembers who bore what a fund has paid for another account's default, and owes them what comes back. Each share is noted in the log,
 * since a store that has gone back reads the payment again without knowing the holders of that time.
 */
record Haircuts(Books books, Fund fund) {
    /** Shares what has been paid and repaid since the last call, as far as no lost note has. */
    void share(Map<Integer, Long> unitsByOwner) {
        fund.unsharedPaid.forEach((defaulterId, micros) -> onPaid(defaulterId, micros, unitsByOwner));
        fund.unsharedRepaid.forEach(this::onRepaid);
        fund.clearUnshared();
    }

    /** Repeats a noted share, unless the log has lost its payment too. A repayment is negative. */
    void repeat(int defaulterId, int account, long micros) {
        apply(defaulterId, account, fund.takeUnshared(defaulterId, micros));
    }

    /** Shares a payment among the owners of units, and those whose redemption is not final. */
    private void onPaid(int defaulterId, long micros, Map<Integer, Long> unitsByOwner) {
        Map<Integer, Long> stakes = new TreeMap<>();
        unitsByOwner.forEach((account, units) -> stakes.put(account, units * fund.navMicros));
        fund.deals.forEach((account, deal) -> stakes.merge(account, Math.max(0, deal.valueMicros), Long::sum));
        shares(micros, sum(stakes) > 0 ? stakes : fund.owed)
                .forEach((account, part) -> book(defaulterId, account, part));
    }

    private void onRepaid(int defaulterId, long micros) {
        Map<Integer, Long> losses = fund.haircuts.getOrDefault(defaulterId, new TreeMap<>());
        shares(Math.min(micros, sum(losses)), losses).forEach((account, part) -> book(defaulterId, account, -part));
    }

    private void book(int defaulterId, int account, long micros) {
        new DealingLog(books, fund).note(DealingLog.Step.HAIRCUT, account, defaulterId, micros);
        apply(defaulterId, account, micros);
    }

    /** A closed account can receive nothing, so the fund keeps its share. */
    private void apply(int defaulterId, int account, long micros) {
        fund.addHaircut(defaulterId, account, micros);
        // The defaulter repays with its own share again, so its last micro would circle for ever.
        long minMicros = account == defaulterId ? Money.CENT_MICROS : 1;
        if (-micros >= minMicros && !books.venue.accounts().isClosed(account)) {
            fund.owe(account, -micros);
        }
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
