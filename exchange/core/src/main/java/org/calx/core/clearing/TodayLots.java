package org.calx.core.clearing;

import java.util.BitSet;
import java.util.function.IntPredicate;
import org.calx.core.clearing.internal.SideLots;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/** The lots of each position that were opened on the present business date. They count from protocol version 12 on. */
public final class TodayLots {
    private static final int END = 0;

    private final Positions positions;
    private final Instruments instruments;
    private final SideLots sides;
    private final ExchangeEvents events;

    TodayLots(Positions positions, Instruments instruments, SideLots sides, ExchangeEvents events) {
        this.sides = sides;
        this.positions = positions;
        this.instruments = instruments;
        this.events = events;
    }

    /** Unsigned. */
    public long of(int accountId, int instrumentId) {
        return positions.todayLots(positions.find(accountId, instrumentId));
    }

    /** A close-today order is about to fill. It takes its lots first, because the change of the position would take the oldest. */
    public void close(int accountId, int instrumentId, long lots) {
        int row = positions.find(accountId, instrumentId);
        positions.setTodayLots(row, Math.max(0, positions.todayLots(row) - lots));
        events.todayLotsSet(accountId, instrumentId, positions.todayLots(row));
    }

    /** All lots in these instruments count as older from now on. */
    public void reset(IntPredicate instrumentIds) {
        for (int id = 1; id <= instruments.highestId(); id++) {
            int first = instruments.exists(id) && instrumentIds.test(id) ? positions.first(id) : Positions.NONE;
            for (int row = first; row != Positions.NONE; row = positions.next(row)) {
                positions.setTodayLots(row, 0);
                sides.beginDay(row);
            }
        }
    }

    /** Emits {@code todayLotsSet} for each of an account's positions that has older lots. @return how many */
    public int writeImage(int accountId) {
        int rows = 0;
        BitSet ids = positions.instrumentsOf(accountId);
        for (int id = ids.nextSetBit(0); id >= 0; id = ids.nextSetBit(id + 1)) {
            int row = positions.find(accountId, id);
            if (positions.todayLots(row) != Math.abs(positions.lots(row))) {
                events.todayLotsSet(accountId, id, positions.todayLots(row));
                rows++;
            }
        }
        return rows;
    }

    /** Writes those that are not zero. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("todayLots");
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                if (positions.todayLots(row) != 0) {
                    writer.writeInt(id);
                    writer.writeInt(positions.accountId(row));
                    writer.writeLong(positions.todayLots(row));
                }
            }
        }
        writer.writeInt(END);
    }

    /** Reads them, after the positions. */
    public void readFrom(SnapshotReader reader) {
        reader.section("todayLots");
        reset(_ -> true);
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            positions.setTodayLots(positions.find(reader.readInt(), id), reader.readLong());
        }
    }
}
