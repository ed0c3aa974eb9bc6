package org.calx.core.trading;

import org.calx.core.contract.PhysicalForward;
import org.calx.core.reference.Instruments;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.InstrumentKind;
import org.calx.model.InstrumentSpec;

/** The contracts that a block changes hands in: one, or of a swap a product's months in a row. */
final class BlockLegs {
    private final Instruments instruments;
    private final int[] ids = new int[BlockTerms.MAX_MONTHS];
    private int size;

    BlockLegs(Instruments instruments) {
        this.instruments = instruments;
    }

    /** Finds those of a block in an instrument that exists. @return false if a month of a swap is not listed */
    boolean find(BlockTerms terms) {
        ids[0] = terms.instrumentId();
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
                    && isMonth(id)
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

    int size() {
        return size;
    }

    int id(int at) {
        return ids[at];
    }
}
