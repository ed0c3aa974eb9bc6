package org.calx.core.margin;

import java.util.function.LongSupplier;
import org.calx.core.position.Positions;
import org.calx.core.reference.InstrumentPrices;
import org.calx.core.snapshot.RowRing;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.EntryValue;
import org.calx.model.ErrorTrade;

/**
 * The latest changes of all positions, one for each side of a trade or transfer, and the fundings between them. Average cost depends on
 * the order of changes, so correcting a trade means replaying those that followed it.
 *
 * <p>The number of a change is valid until the next is recorded. Recording writes one row; correcting reads at most all of them.
 */
public final class PositionHistory {
    /** No such change. */
    public static final int NONE = -1;

    private static final int NO_TRADE = 0;
    private static final int NO_ACCOUNT = 0;

    private static final int TRADE_ID = 0;
    private static final int POSITION = 1;
    private static final int LOTS = 2;
    private static final int VALUE = 3;
    private static final int LOTS_BEFORE = 4;
    private static final int ENTRY_BEFORE = 5;
    private static final int SETTLED_DAY = 6;
    private static final int IS_CLOSING = 7;
    private static final int COLUMNS = 8;

    private final Positions positions;
    private final InstrumentPrices prices;
    private final RowRing changes = new RowRing(COLUMNS, 2 * ErrorTrade.REMEMBERED_TRADES);
    private LongSupplier lastTradeId;

    /** A history that records nothing before {@link #begin}. */
    public PositionHistory(Positions positions, InstrumentPrices prices) {
        this.positions = positions;
        this.prices = prices;
    }

    /** Records from now on. @param tradeIds the id of the trade that is being cleared */
    public void begin(LongSupplier tradeIds) {
        lastTradeId = tradeIds;
    }

    /** Whether it records. */
    public boolean hasBegun() {
        return lastTradeId != null;
    }

    /** The id of the latest trade, once it records. */
    public long lastTradeId() {
        return lastTradeId.getAsLong();
    }

    /** A row of {@link Positions} is about to get signed lots at a signed value by the latest trade. */
    public void recordFill(int row, long lots, long valueMicros) {
        if (hasBegun()) {
            record(lastTradeId(), row, lots, valueMicros);
        }
    }

    /** The same without a trade. */
    public void recordMove(int row, long lots, long valueMicros) {
        if (hasBegun()) {
            record(NO_TRADE, row, lots, valueMicros);
        }
    }

    /** The holders of an instrument have paid funding, micros per unit of a long position. */
    public void recordFunding(int instrumentId, long fundingMicros) {
        if (hasBegun()) {
            add(NO_TRADE, NO_ACCOUNT, instrumentId, Positions.NONE, 0, fundingMicros);
        }
    }

    /** The trade that was just cleared counts in the settlement window. */
    public void recordClosing() {
        if (hasBegun()) {
            changes.set(changes.size() - 1, IS_CLOSING, 1);
            changes.set(changes.size() - 2, IS_CLOSING, 1);
        }
    }

    private void record(long tradeId, int row, long lots, long valueMicros) {
        add(tradeId, positions.accountId(row), positions.instrumentId(row), row, lots, valueMicros);
    }

    private void add(long tradeId, int accountId, int instrumentId, int row, long lots, long valueMicros) {
        int change = changes.add();
        changes.set(change, TRADE_ID, tradeId);
        changes.set(change, POSITION, key(accountId, instrumentId));
        changes.set(change, LOTS, lots);
        changes.set(change, VALUE, valueMicros);
        changes.set(change, LOTS_BEFORE, positions.lots(row));
        changes.set(change, ENTRY_BEFORE, positions.entryValueMicros(row));
        changes.set(change, SETTLED_DAY, prices.settledDay(instrumentId));
        changes.set(change, IS_CLOSING, 0);
    }

    private static long key(int accountId, int instrumentId) {
        return (long) accountId << Integer.SIZE | instrumentId;
    }

    /** The side of a trade that gave an account these signed lots at this signed value, or {@link #NONE}. */
    public int find(long tradeId, int accountId, int instrumentId, long lots, long valueMicros) {
        for (int change = changes.size() - 1; change >= 0; change--) {
            if (changes.get(change, TRADE_ID) == tradeId
                    && changes.get(change, POSITION) == key(accountId, instrumentId)
                    && changes.get(change, LOTS) == lots
                    && changes.get(change, VALUE) == valueMicros) {
                return change;
            }
        }
        return NONE;
    }

    /** Whether the instrument has had a daily settlement since a change. */
    public boolean isSettledSince(int change) {
        return prices.settledDay(instrumentId(change)) != changes.get(change, SETTLED_DAY);
    }

    /** Whether a change counts in a settlement window that is not settled yet. */
    public boolean isInOpenWindow(int change) {
        return changes.get(change, IS_CLOSING) != 0 && !isSettledSince(change);
    }

    /** The funding that a long position has paid since a change, micros per unit. */
    public long fundingSinceMicros(int change) {
        long funding = key(NO_ACCOUNT, instrumentId(change));
        long micros = 0;
        for (int later = change + 1; later < changes.size(); later++) {
            micros += changes.get(later, POSITION) == funding ? changes.get(later, VALUE) : 0;
        }
        return micros;
    }

    private int instrumentId(int change) {
        return (int) changes.get(change, POSITION);
    }

    /**
     * Gives a change other terms, no lots to remove it, and replays the position from there.
     *
     * @return the entry value that the position would have now
     */
    public long restate(int change, long newLots, long newValueMicros) {
        changes.set(change, LOTS, newLots);
        changes.set(change, VALUE, newValueMicros);
        long position = changes.get(change, POSITION);
        long lots = changes.get(change, LOTS_BEFORE);
        long entryMicros = changes.get(change, ENTRY_BEFORE);
        for (int next = change; next < changes.size(); next++) {
            long changeLots = changes.get(next, LOTS);
            if (changes.get(next, POSITION) == position && changeLots != 0) {
                changes.set(next, LOTS_BEFORE, lots);
                changes.set(next, ENTRY_BEFORE, entryMicros);
                entryMicros = EntryValue.after(lots, entryMicros, changeLots, changes.get(next, VALUE));
                lots += changeLots;
            }
        }
        return entryMicros;
    }

    /** Writes the changes. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("positionHistory");
        changes.writeTo(writer);
    }

    /** Reads them into this empty history. */
    public void readFrom(SnapshotReader reader) {
        reader.section("positionHistory");
        changes.readFrom(reader);
    }
}
