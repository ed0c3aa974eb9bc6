package org.calx.core.trading;

import org.calx.core.contract.PhysicalForward;
import org.calx.core.reference.Instruments;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.internal.CappedTerms;

/** The contracts that a block changes hands in: one, or of a swap a product's months in a row. */
final class BlockLegs {
    private final Instruments instruments;
    private final int[] ids = new int[BlockTerms.MAX_MONTHS];
    private final TradingTables tables;
    private int size;
    private boolean isCapped;

    BlockLegs(TradingTables tables) {
        this.tables = tables;
        instruments = tables.instruments();
    }

    /** Finds those of a block in an instrument that exists. @return false if a month of a swap is not listed */
    boolean find(BlockTerms terms) {
        ids[0] = terms.instrumentId();
        isCapped = terms.kind() == BlockKind.SWAP
                && tables.has(ProtocolVersion.KEPT_PROMISES)
                && CappedTerms.isCapped(instruments.spec(ids[0]));
        for (size = 1; size < terms.months(); size++) {
            ids[size] = after(ids[size - 1]);
            if (ids[size] == 0) {
                return false;
            }
        }
        return true;
    }

    /** The month after a contract's last day, or 0. */
    private int after(int instrumentId) {
        InstrumentSpec before = instruments.spec(instrumentId);
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (instruments.exists(id)
                    && instruments.productId(id) == before.productId()
                    && (isCapped ? before.payoff().equals(instruments.spec(id).payoff()) : isMonth(id))
                    && instruments.spec(id).firstFixingDay() == before.lastFixingDay() + 1) {
                return id;
            }
        }
        return 0;
    }

    private boolean isMonth(int instrumentId) {
        return instruments.spec(instrumentId).kind() == InstrumentKind.MONTH_FUTURE
                && instruments.kind(instrumentId) != PhysicalForward.KIND;
    }

    /** Whether blocks of this kind can be in the contracts that were found. */
    boolean canBe(BlockKind kind) {
        return kind == BlockKind.SWAP ? isMonth(ids[0]) : !instruments.spreads().isSpread(ids[0]);
    }

    /** Whether they are the months of a capped hedge. */
    boolean isCapped() {
        return isCapped;
    }

    int size() {
        return size;
    }

    int id(int at) {
        return ids[at];
    }
}
