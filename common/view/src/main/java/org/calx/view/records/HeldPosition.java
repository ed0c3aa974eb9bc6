package org.calx.view.records;

import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.SideView;

/**
 * A position at the end of a business date. An account that keeps long and short lots apart has one for each side.
 *
 * @param lots signed
 * @param entryPriceMicros average price per unit at which its lots were entered
 * @param priceMicros the date's settlement price per unit, or the mark where there is none yet
 * @param sinceEntryMicros what it has gained at that price since it was entered, settlements included
 */
public record HeldPosition(
        InstrumentView instrument, long lots, long entryPriceMicros, long priceMicros, long sinceEntryMicros) {

    static HeldPosition of(PositionView position, int day) {
        InstrumentView instrument = position.instrument();
        long price = priceMicros(instrument, day);
        long worth = Math.multiplyExact(position.units(), price);
        return new HeldPosition(
                instrument,
                position.lots(),
                position.averagePriceMicros(),
                price,
                Math.subtractExact(worth, position.entryValueMicros()));
    }

    /** One side of a position whose long and short lots are kept apart. */
    static HeldPosition of(InstrumentView instrument, Side side, SideView held, int day) {
        long price = priceMicros(instrument, day);
        long lots = side.sign() * held.lots();
        long gain = Math.multiplyExact(lots * instrument.spec.unitsPerLot(), price - held.entryPriceMicros());
        return new HeldPosition(instrument, lots, held.entryPriceMicros(), price, gain);
    }

    private static long priceMicros(InstrumentView instrument, int day) {
        return instrument.settledDay() == day ? instrument.settlementMicros() : instrument.valuationMicros();
    }

    /** Signed units of the product that its lots hold. */
    public long units() {
        return Math.multiplyExact(lots, instrument.spec.unitsPerLot());
    }
}
