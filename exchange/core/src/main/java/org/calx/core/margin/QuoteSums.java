package org.calx.core.margin;

import java.util.Arrays;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.model.PolicyKind;
import org.calx.model.Side;

/**
 * Orders of quote groups are reserved like all others; what those of a group add beyond its cap is taken out of their row of
 * {@link MarginTable} again. Products that are not scanned in 16 scenarios have no caps.
 */
final class QuoteSums {
    private static final int GROUPS = 16;

    private final Products products;
    private final Instruments instruments;
    private final Positions positions;
    private final MarginTable table;
    private final ContractRates rates;

    /** The limits of an account's groups in lots, by number; null for accounts that never had one. */
    private final long[][] limits;

    /** By row of margin, those of its groups, or null. */
    private QuoteSum[] sums = new QuoteSum[MarginTable.INITIAL_ROWS];

    private boolean isOn;

    QuoteSums(
            int maxAccounts,
            Products products,
            Instruments instruments,
            Positions positions,
            MarginTable table,
            ContractRates rates) {
        this.products = products;
        this.instruments = instruments;
        this.table = table;
        this.rates = rates;
        this.positions = positions;
        limits = new long[maxAccounts + 1][];
    }

    /** Lets groups have caps from now on. */
    void begin() {
        isOn = true;
    }

    long limitLots(int accountId, int group) {
        return limits[accountId] == null ? 0 : limits[accountId][group];
    }

    /** Whether the group's orders in an instrument have a cap. */
    boolean areCapped(int accountId, int group, int instrumentId) {
        return isOn
                && limitLots(accountId, group) != 0
                && !instruments.spreads().isSpread(instrumentId)
                && products.policy(instruments.productId(instrumentId)).kind() == PolicyKind.SPAN;
    }

    /** Sets a group's limit, 0 for none. */
    void limit(int accountId, int group, long lots) {
        if (limits[accountId] == null) {
            limits[accountId] = new long[GROUPS + 1];
        }
        limits[accountId][group] = lots;
        for (int row = table.rows().first(accountId);
                row != MarginTable.NONE;
                row = table.rows().next(row)) {
            QuoteSum sum = find(row, group);
            if (sum != null) {
                count(row, sum, -1);
                sum.cap(lots);
                count(row, sum, 1);
            }
        }
    }

    /** Adds all that is left of a reserved order, or takes it away with negative lots. @param position its row of {@link Positions} */
    void add(int position, int group, Side side, long priceTicks, long lots) {
        int instrumentId = positions.instrumentId(position);
        if (!isOn || products.policy(instruments.productId(instrumentId)).kind() != PolicyKind.SPAN) {
            return;
        }
        int accountId = positions.accountId(position);
        int row = positions.marginRow(position);
        QuoteSum sum = obtain(row, group);
        int offset = rates.arrayOffset(accountId, instrumentId);
        count(row, sum, -1);
        sum.add(
                rates.losses(),
                offset,
                side.sign(),
                rates.lossAtOnceMicros(instrumentId, side.sign(), priceTicks),
                instruments.riskArrays().optionValueMicros(instrumentId),
                instruments.riskArrays().worstMicros(offset, side.sign()),
                lots);
        sum.cap(limitLots(accountId, group));
        count(row, sum, 1);
    }

    private QuoteSum find(int row, int group) {
        QuoteSum sum = row < sums.length ? sums[row] : null;
        while (sum != null && sum.group != group) {
            sum = sum.next;
        }
        return sum;
    }

    private QuoteSum obtain(int row, int group) {
        QuoteSum known = find(row, group);
        if (known != null) {
            return known;
        }
        if (row >= sums.length) {
            sums = Arrays.copyOf(sums, Math.max(2 * sums.length, row + 1));
        }
        sums[row] = new QuoteSum(group, sums[row]);
        return sums[row];
    }

    /** Takes what is beyond a cap out of a row of margin, or puts it back with a sign of −1. */
    private void count(int row, QuoteSum sum, int sign) {
        if (sum.isCapped()) {
            table.takeOut(row, sum, sign);
        }
    }

    /** Lets all orders of an account count in full, or with a sign of 1 up to the caps again. */
    void countAll(int accountId, int sign) {
        for (int row = table.rows().first(accountId);
                row != MarginTable.NONE;
                row = table.rows().next(row)) {
            for (QuoteSum sum = row < sums.length ? sums[row] : null; sum != null; sum = sum.next) {
                count(row, sum, sign);
            }
        }
    }

    /** Forgets what a row's orders lose, which is summed up anew. */
    void clear(int row) {
        for (QuoteSum sum = row < sums.length ? sums[row] : null; sum != null; sum = sum.next) {
            sum.clear();
        }
    }
}
