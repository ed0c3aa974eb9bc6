package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Spreads;
import org.calx.model.Side;

/** Adds what positions and orders cost, by the tables in force, to the rows of {@link MarginTable} that they count in. */
final class Contributions {
    private final Instruments instruments;
    private final Positions positions;
    private final MarginTable table;
    private final ContractRates rates;
    private final long[] pair = new long[4];
    private final int[] offsets = new int[2];

    Contributions(Instruments instruments, Positions positions, MarginTable table, ContractRates rates) {
        this.instruments = instruments;
        this.positions = positions;
        this.table = table;
        this.rates = rates;
    }

    /** Adds an order's contribution to the scanning vector of its row, or takes it away with negative lots. */
    void addOrder(int row, Side side, long priceTicks, long lots) {
        addOrder(table.rows().of(row), row, instruments.row(positions.instrumentId(row)), side, priceTicks, lots);
    }

    /** The same where margin row and instrument are at hand. */
    void addOrder(MarginRow margin, int row, Instrument instrument, Side side, long priceTicks, long lots) {
        long lossAtOnce = ContractRates.lossAtOnceMicros(instrument, side.sign(), priceTicks);
        if (margin.isPercent) {
            table.policies().percents().addOrder(margin, row, instrument.id(), side.sign(), lossAtOnce, lots);
            table.addAtOnce(margin, lossAtOnce, lots);
            return;
        }
        if (instrument.isSpecial()) {
            table.policies().addOrder(row, side.sign(), lossAtOnce, lots);
        }
        int offset = rates.arrayOffset(margin.accountId, instrument.id());
        table.addOrder(margin, rates.losses(), offset, side.sign(), lossAtOnce, lots);
    }

    /** Lets two orders that are reserved count as a pair of which one cancels the other, or with a sign of −1 apart again. */
    void addPair(int row, long buyTicks, long buyLots, long sellTicks, long sellLots, int sign) {
        int instrumentId = positions.instrumentId(row);
        int offset = rates.arrayOffset(positions.accountId(row), instrumentId);
        pair[0] = rates.lossAtOnceMicros(instrumentId, 1, buyTicks);
        pair[1] = buyLots;
        pair[2] = rates.lossAtOnceMicros(instrumentId, -1, sellTicks);
        pair[3] = sellLots;
        table.addPair(positions.marginRow(row), rates.losses(), offset, pair, sign);
        if (instruments.isSpecial(instrumentId)) {
            table.policies().addPair(row, pair, sign);
        }
    }

    /** Takes out what the legs of lots ordered in a spread, both reserved, cannot lose together; with negative lots puts it back. */
    void addSpread(int accountId, int spreadId, Side side, long priceTicks, long lots) {
        if (!rates.areScannedTogether(spreadId)) {
            return;
        }
        Spreads spreads = instruments.spreads();
        int first = spreads.firstLeg(spreadId);
        int second = spreads.secondLeg(spreadId);
        offsets[0] = rates.arrayOffset(accountId, first);
        offsets[1] = rates.arrayOffset(accountId, second);
        table.addSpread(
                positions.marginRow(positions.find(accountId, first)),
                rates.losses(),
                offsets,
                side.sign(),
                rates.lossAtOnceMicros(first, side.sign(), spreads.reservedTicks(spreadId, first, priceTicks)),
                rates.lossAtOnceMicros(second, -side.sign(), spreads.reservedTicks(spreadId, second, priceTicks)),
                lots);
    }

    /** Adds signed lots to the scanning vector of their row. */
    void addPosition(int row, long lots) {
        addPosition(table.rows().of(row), row, instruments.row(positions.instrumentId(row)), lots);
    }

    /** The same where margin row and instrument are at hand. */
    void addPosition(MarginRow margin, int row, Instrument instrument, long lots) {
        table.addPosition(margin, rates.losses(), rates.arrayOffset(margin.accountId, instrument.id()), lots);
        if (margin.isPercent) {
            table.policies().percents().recount(margin, row, instrument.id());
        } else if (instrument.isSpecial()) {
            table.policies().addPosition(row, lots);
        }
    }
}
