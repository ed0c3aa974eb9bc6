package org.calx.core.margin;

import java.util.Arrays;
import org.calx.core.position.Positions;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Product;
import org.calx.margin.OrderPair;
import org.calx.model.MarginPolicy;

/**
 * Margin by a percentage: for each row of {@link Positions} the most that its orders could lose if it ends long, if it ends short,
 * and by their fills alone. {@code org.calx.margin.PercentMargin} says why three sums are exact over all fills.
 */
final class PercentMargins {
    private static final int STRIDE = 5;
    private static final int ORDERS_LONG = 0;
    private static final int ORDERS_SHORT = 1;
    private static final int ORDERS_AT_ONCE = 2;

    // What the position last counted for in its margin row's sums.
    private static final int COUNTED_LONG = 3;
    private static final int COUNTED_SHORT = 4;

    private final Instruments instruments;
    private final Accounts accounts;
    private final Positions positions;
    private final MarginTable table;

    private long[] fields = new long[STRIDE];

    /** Sums over the months of a margin row, micros. */
    static final class Sums {
        private long longs;
        private long shorts;
        private long beside;
    }

    PercentMargins(Instruments instruments, Accounts accounts, Positions positions, MarginTable table) {
        this.instruments = instruments;
        this.accounts = accounts;
        this.positions = positions;
        this.table = table;
    }

    void clear(int position) {
        if (position * STRIDE < fields.length) {
            Arrays.fill(fields, position * STRIDE, (position + 1) * STRIDE, 0);
        }
    }

    /** Where a position's fields begin; makes room for them. */
    private int offset(int position) {
        if (position * STRIDE >= fields.length) {
            fields = Arrays.copyOf(fields, 2 * position * STRIDE);
        }
        return position * STRIDE;
    }

    /** Adds an order to its row of {@link Positions}, or takes it away with negative lots. */
    void addOrder(MarginRow row, int position, int instrumentId, int sign, long lossAtOnce, long lots) {
        int at = offset(position);
        long margin = marginMicros(row.accountId, instrumentId);
        fields[at + ORDERS_LONG] += lots * Math.max(0, lossAtOnce + sign * margin);
        fields[at + ORDERS_SHORT] += lots * Math.max(0, lossAtOnce - sign * margin);
        fields[at + ORDERS_AT_ONCE] += lots * Math.max(0, lossAtOnce);
        recount(row, at, instrumentId, Math.multiplyExact(positions.lots(position), margin));
    }

    /** The margin row must be summed up again afterwards. */
    void addPair(int position, int accountId, int instrumentId, long[] pair, int sign) {
        int at = offset(position);
        long margin = marginMicros(accountId, instrumentId);
        fields[at + ORDERS_LONG] -= sign * OrderPair.excessMicros(margin, pair[0], pair[1], pair[2], pair[3]);
        fields[at + ORDERS_SHORT] -= sign * OrderPair.excessMicros(-margin, pair[0], pair[1], pair[2], pair[3]);
        fields[at + ORDERS_AT_ONCE] -= sign * OrderPair.excessMicros(0, pair[0], pair[1], pair[2], pair[3]);
    }

    private long marginMicros(int accountId, int instrumentId) {
        return instruments
                .riskArrays()
                .others()
                .percentMicros(instrumentId, accounts.risk(accountId).rating());
    }

    /** Brings a margin row's sums up to date with one of its positions. */
    void recount(MarginRow row, int position, int instrumentId) {
        long margin = marginMicros(row.accountId, instrumentId);
        recount(row, offset(position), instrumentId, Math.multiplyExact(positions.lots(position), margin));
    }

    /** @param heldMicros the margin of the position's lots, with their sign */
    private void recount(MarginRow row, int at, int instrumentId, long heldMicros) {
        if (!row.isPercentSummed) {
            return;
        }
        long asLong = Math.max(fields[at + ORDERS_AT_ONCE], fields[at + ORDERS_LONG] + heldMicros);
        long asShort = Math.max(fields[at + ORDERS_AT_ONCE], fields[at + ORDERS_SHORT] - heldMicros);
        long wasLong = fields[at + COUNTED_LONG];
        long wasShort = fields[at + COUNTED_SHORT];
        fields[at + COUNTED_LONG] = asLong;
        fields[at + COUNTED_SHORT] = asShort;
        if (isBeside(row.product, instrumentId)) {
            long more = Math.max(asLong, asShort) - Math.max(wasLong, wasShort);
            row.percentSums.beside = Math.addExact(row.percentSums.beside, more);
        } else {
            row.percentSums.longs = Math.addExact(row.percentSums.longs, asLong - wasLong);
            row.percentSums.shorts = Math.addExact(row.percentSums.shorts, asShort - wasShort);
        }
    }

    /** Whether a month is required by itself, beside the larger side of the others. */
    private static boolean isBeside(Product product, int instrumentId) {
        MarginPolicy policy = product.charges().policy();
        return !policy.largerSide() || policy.isExcluded(instrumentId);
    }

    /** What a margin row requires. */
    long requirementMicros(MarginRow row) {
        if (!row.isPercentSummed) {
            sum(row);
        }
        return Math.addExact(Math.max(row.percentSums.longs, row.percentSums.shorts), row.percentSums.beside);
    }

    private void sum(MarginRow row) {
        if (row.percentSums == null) {
            row.percentSums = new Sums();
        }
        row.isPercentSummed = true;
        row.percentSums.longs = 0;
        row.percentSums.shorts = 0;
        row.percentSums.beside = 0;
        for (int position = row.firstPosition;
                position != Positions.NONE;
                position = positions.nextOfMargin(position)) {
            int at = offset(position);
            fields[at + COUNTED_LONG] = 0;
            fields[at + COUNTED_SHORT] = 0;
            recount(row, position, positions.instrumentId(position));
        }
    }

    /** What it would require with one more order. @param number of the row, which may be {@link MarginTable#NONE} */
    long requirementWithMicros(int number, int accountId, int instrumentId, int sign, long lossAtOnce, long lots) {
        MarginRow row = table.rows().get(number);
        long required = requirementMicros(row);
        int position = positions.find(accountId, instrumentId);
        int at = offset(position);
        long margin = marginMicros(accountId, instrumentId);
        long held = Math.multiplyExact(positions.lots(position), margin);
        long atOnce = fields[at + ORDERS_AT_ONCE] + lots * Math.max(0, lossAtOnce);
        long asLong =
                Math.max(atOnce, fields[at + ORDERS_LONG] + held + lots * Math.max(0, lossAtOnce + sign * margin));
        long asShort =
                Math.max(atOnce, fields[at + ORDERS_SHORT] - held + lots * Math.max(0, lossAtOnce - sign * margin));
        long wasLong = fields[at + COUNTED_LONG];
        long wasShort = fields[at + COUNTED_SHORT];
        if (isBeside(instruments.row(instrumentId).product(), instrumentId)) {
            return Math.addExact(required, Math.max(asLong, asShort) - Math.max(wasLong, wasShort));
        }
        long longs = Math.addExact(row.percentSums.longs, asLong - wasLong);
        long shorts = Math.addExact(row.percentSums.shorts, asShort - wasShort);
        return Math.addExact(Math.max(longs, shorts), row.percentSums.beside);
    }
}
