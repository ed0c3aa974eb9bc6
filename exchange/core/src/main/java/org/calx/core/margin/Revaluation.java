package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;

/**
 * Revalues positions and working orders around a change of what they count for. Nothing of an order's contribution is stored: it is taken
 * out by the tables in force before the change, and put back by those after it. Where positions and orders are too many for one command,
 * the margin of their accounts becomes stale instead, and {@link Backlog} revalues it.
 */
final class Revaluation {
    private final Instruments instruments;
    private final Positions positions;
    private final MarginTable table;
    private final ContractRates rates;
    private final WorkingContributions working;
    private final Contributions contributions;
    private final Requirements requirements;
    private final Backlog backlog;
    private final Deltas deltas;

    Revaluation(Tables tables, Backlog backlog, Requirements requirements) {
        this.backlog = backlog;
        this.requirements = requirements;
        instruments = tables.instruments();
        positions = tables.positions();
        table = tables.margins();
        rates = tables.rates();
        working = new WorkingContributions(tables);
        contributions = tables.contributions();
        deltas = new Deltas(instruments);
    }

    /**
     * Begins a change of what an instrument's lots count for.
     *
     * @param now whether the instrument is revalued in this command; if not, everybody's margin who has anything in it becomes stale
     */
    void begin(int instrumentId, boolean now) {
        table.forgetPreview();
        if (now) {
            working.takeOut(instrumentId);
            addPositions(instrumentId, -1);
        } else {
            backlog.putStale(instrumentId);
        }
    }

    /** Ends it. @param now as in {@link #begin} */
    void end(int instrumentId, boolean now) {
        if (now) {
            addPositions(instrumentId, 1);
            working.putBack(instrumentId);
            touch(instrumentId);
        }
    }

    /** Begins a change of what an instrument's orders cost at once, which positions do not feel. */
    void beginOrders(int instrumentId) {
        working.takeOut(instrumentId);
    }

    /** Ends it. */
    void endOrders(int instrumentId) {
        working.putBack(instrumentId);
        touch(instrumentId);
    }

    /** Ends it where nothing else has changed: what is kept for accounts without orders in the instrument stands. */
    void endOrdersAlone(int instrumentId) {
        working.putBack(instrumentId);
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            if (positions.low(row) != positions.high(row)) {
                table.invalidate(positions.marginRow(row));
            }
            requirements.touch(positions.accountId(row), rates.currency(instrumentId));
        }
    }

    private void addPositions(int instrumentId, int sign) {
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            contributions.addPosition(row, sign * positions.lots(row));
        }
    }

    private void touch(int instrumentId) {
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            table.invalidate(positions.marginRow(row));
            requirements.touch(positions.accountId(row), rates.currency(instrumentId));
        }
    }

    /** Whether the product's positions and orders are few enough for one command; if not, the margin of their accounts is stale from now on. */
    boolean canRevalueNow(int productId) {
        long rows = 0;
        for (int id = 1; id <= instruments.highestId(); id++) {
            rows += isLive(id, productId) ? backlog.rows(id) : 0;
        }
        for (int id = 1; id <= instruments.highestId() && backlog.isTooMuch(rows); id++) {
            if (isLive(id, productId)) {
                backlog.putStale(id);
            }
        }
        return !backlog.isTooMuch(rows);
    }

    boolean isLive(int instrumentId, int productId) {
        return instruments.exists(instrumentId)
                && instruments.productId(instrumentId) == productId
                && !instruments.isExpired(instrumentId);
    }

    /**
     * Sums up all deltas again: charges or spreads are others, or a product has its first option. What is left for later depends on the
     * positions alone, as a restored house has no margin row whose last position is gone.
     */
    void sumDeltas() {
        table.forgetPreview();
        long rows = 0;
        for (int id = 1; id <= instruments.highestId(); id++) {
            rows += positions.count(id);
        }
        boolean later = backlog.isTooMuch(rows);
        for (int row = 1; row <= table.rows().last(); row++) {
            if (!later || table.rows().firstPosition(row) == Positions.NONE) {
                table.sumDeltas(row, instruments, deltas);
            }
        }
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (later) {
                backlog.putStale(id);
            } else {
                touch(id);
            }
        }
    }
}
