package org.calx.core.contract;

import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.PerpetualTerms;
import org.calx.model.QuarterTerms;
import org.calx.model.SpreadTerms;
import org.calx.model.YearTerms;

/** An instrument's definition in a snapshot: what all kinds have, then a number for its kind and the terms of that. */
public final class InstrumentRow {
    private static final int MONTH = 0;
    private static final int OPTION = 1;
    private static final int QUARTER = 2;
    private static final int YEAR = 3;
    private static final int SPREAD = 4;
    private static final int PERPETUAL = 5;
    private static final int PAYOFF = 6;

    private InstrumentRow() {}

    /** Writes all but the id. */
    public static void write(SnapshotWriter writer, InstrumentSpec spec) {
        writer.writeText(spec.symbol());
        writer.writeInt(spec.productId());
        writer.writeInt(spec.firstFixingDay());
        writer.writeInt(spec.lastFixingDay());
        writer.writeInt(spec.lastTradingDay());
        writer.writeInt(spec.unitsPerLot());
        writer.writeLong(spec.referencePriceMicros());
        if (spec.option() != null) {
            writer.writeInt(OPTION);
            writer.writeInt(spec.option().underlyingId());
            writer.writeInt(spec.option().type().ordinal());
            writer.writeLong(spec.option().strikeMicros());
        } else if (spec.quarter() != null) {
            writer.writeInt(QUARTER);
            write(writer, spec.quarter().monthIds());
        } else if (spec.year() != null) {
            writer.writeInt(YEAR);
            write(writer, spec.year().quarterIds());
        } else if (spec.spread() != null) {
            writer.writeInt(SPREAD);
            SpreadTerms terms = spec.spread();
            write(writer, new int[] {terms.firstLegId(), terms.secondLegId(), terms.firstLots(), terms.secondLots()});
        } else if (spec.perpetual() != null) {
            writer.writeInt(PERPETUAL);
            writer.writeInt(spec.perpetual().fundingLimitBps());
        } else if (spec.payoff() != null) {
            writer.writeInt(PAYOFF);
            PayoffRows.write(writer, spec.payoff());
        } else {
            writer.writeInt(MONTH);
        }
    }

    private static void write(SnapshotWriter writer, int[] terms) {
        for (int term : terms) {
            writer.writeInt(term);
        }
    }

    /** Reads what {@link #write} wrote. */
    public static InstrumentSpec read(SnapshotReader reader, int id) {
        String symbol = reader.readText();
        int productId = reader.readInt();
        int firstFixingDay = reader.readInt();
        int lastFixingDay = reader.readInt();
        int lastTradingDay = reader.readInt();
        int unitsPerLot = reader.readInt();
        long referencePriceMicros = reader.readLong();
        int kind = reader.readInt();
        return new InstrumentSpec(
                id,
                symbol,
                productId,
                firstFixingDay,
                lastFixingDay,
                lastTradingDay,
                unitsPerLot,
                referencePriceMicros,
                kind == OPTION ? readOption(reader) : null,
                kind == QUARTER ? new QuarterTerms(reader.readInt(), reader.readInt(), reader.readInt()) : null,
                kind == YEAR
                        ? new YearTerms(reader.readInt(), reader.readInt(), reader.readInt(), reader.readInt())
                        : null,
                kind == SPREAD
                        ? new SpreadTerms(reader.readInt(), reader.readInt(), reader.readInt(), reader.readInt())
                        : null,
                kind == PERPETUAL ? new PerpetualTerms(reader.readInt()) : null,
                kind == PAYOFF ? PayoffRows.readTerms(reader) : null);
    }

    private static OptionTerms readOption(SnapshotReader reader) {
        return new OptionTerms(reader.readInt(), OptionType.of(reader.readInt()), reader.readLong());
    }
}
