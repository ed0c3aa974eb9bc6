package org.calx.core.clearing.internal;

import java.util.BitSet;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.margin.Holdings;
import org.calx.core.position.Positions;
import org.calx.core.position.Recount;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ErrorTrade;
import org.calx.model.PositionEffect;
import org.calx.model.Side;

/**
 * The long and short lots of the accounts that keep them apart. Long less short is always the net position, on which all money
 * depends. Each change of such a position is followed by {@code sideLotsSet}.
 *
 * <p>A change opens or closes as {@link #expect} has announced. Any other acts on the net position: it reduces that, and opens the
 * rest. A fill never takes lots that another order has frozen, so no order shrinks while a book is matched.
 */
public final class SideLots {
    private static final int END = 0;
    private static final long NO_TRADE = 0;
    private static final Side[] SIDES = Side.values();

    /** One fill has at most two spread orders with two legs each. */
    private static final int MAX_EXPECTED = 4;

    private final Instruments instruments;
    private final Positions positions;
    private final Holdings holdings;
    private final ExchangeEvents events;
    private final BitSet accountIds = new BitSet();
    private final SideTable table = new SideTable();
    private final SideHistory history;
    private final int[] expectedRows = new int[MAX_EXPECTED];
    private final long[] expectedLots = new long[MAX_EXPECTED];
    private final PositionEffect[] expectedEffects = new PositionEffect[MAX_EXPECTED];
    private FrozenLots frozen = (_, _, _, _) -> 0;

    /** What working orders are about to close. */
    public interface FrozenLots {
        /**
         * The remaining lots of an account's closing orders of one side.
         *
         * @param effect theirs, or {@link PositionEffect#NONE} for all
         */
        long of(int accountId, int instrumentId, Side orderSide, PositionEffect effect);
    }

    /** No account keeps its lots apart yet. */
    public SideLots(Instruments instruments, Positions positions, Holdings holdings, ExchangeEvents events) {
        this.instruments = instruments;
        this.positions = positions;
        this.holdings = holdings;
        this.events = events;
        history = new SideHistory(positions, table);
    }

    /** Sets the source of frozen lots. */
    public void setFrozen(FrozenLots newFrozen) {
        frozen = newFrozen;
    }

    /** Whether the account keeps long and short lots apart. */
    public boolean areApart(int accountId) {
        return accountIds.get(accountId);
    }

    /** The lots that orders of this side and closing effect can take, frozen ones included. */
    public long closableLots(int accountId, int instrumentId, Side orderSide, PositionEffect effect) {
        int row = positions.find(accountId, instrumentId);
        return (effect == PositionEffect.CLOSE_TODAY ? 0 : table.olderLots(row, orderSide.opposite()))
                + (effect == PositionEffect.CLOSE_YESTERDAY ? 0 : table.todayLots(row, orderSide.opposite()));
    }

    /** Whether the account is both long and short in any instrument. */
    public boolean hasBothSides(int accountId) {
        return positions.instrumentsOf(accountId).stream()
                .map(id -> positions.find(accountId, id))
                .anyMatch(row -> table.lots(row, Side.BUY) != 0 && table.lots(row, Side.SELL) != 0);
    }

    /** Changes the mode of an account that has no instrument with {@link #hasBothSides both sides}. Its lots keep their age. */
    public void setApart(int accountId, boolean isApart) {
        accountIds.set(accountId, isApart);
        events.positionModeSet(accountId, isApart);
        BitSet ids = positions.instrumentsOf(accountId);
        for (int id = ids.nextSetBit(0); id >= 0; id = ids.nextSetBit(id + 1)) {
            int row = positions.find(accountId, id);
            long lots = positions.lots(row);
            if (lots != 0 && isApart) {
                long todayLots = positions.todayLots(row);
                long priceMicros = priceMicros(row, lots, positions.entryValueMicros(row));
                table.set(row, side(lots), Math.abs(lots) - todayLots, todayLots, priceMicros);
                emit(row);
            } else if (lots != 0) {
                positions.setTodayLots(row, table.todayLots(row, side(lots)));
                events.todayLotsSet(accountId, id, positions.todayLots(row));
                clear(row);
            }
        }
    }

    /** Announces the effect of the next signed lots that an account gets, which must follow in this command. */
    public void expect(int accountId, int instrumentId, long lots, PositionEffect effect) {
        if (effect != PositionEffect.NONE && areApart(accountId)) {
            int at = 0;
            while (expectedLots[at] != 0) {
                at++;
            }
            expectedRows[at] = holdings.obtainRow(accountId, instrumentId);
            expectedLots[at] = lots;
            expectedEffects[at] = effect;
        }
    }

    private PositionEffect takeExpected(int row, long lots) {
        for (int at = 0; at < MAX_EXPECTED; at++) {
            if (expectedRows[at] == row && Long.signum(expectedLots[at]) == Long.signum(lots)) {
                expectedLots[at] -= lots;
                return expectedEffects[at];
            }
        }
        return PositionEffect.NONE;
    }

    /** The latest trade has given a row signed lots at a signed value. */
    public void fill(int row, long lots, long valueMicros) {
        if (areApart(positions.accountId(row))) {
            change(holdings.history().lastTradeId(), row, lots, priceMicros(row, lots, valueMicros));
        }
    }

    /** The same without a trade. It may take frozen lots, so the caller cuts closing orders afterwards. */
    public void move(int row, long lots, long priceMicros) {
        if (areApart(positions.accountId(row))) {
            change(NO_TRADE, row, lots, priceMicros);
        }
    }

    private void change(long tradeId, int row, long signedLots, long priceMicros) {
        Side side = side(signedLots);
        Side held = side.opposite();
        long lots = Math.abs(signedLots);
        PositionEffect effect = takeExpected(row, signedLots);
        long closable = effect == PositionEffect.OPEN ? 0 : table.lots(row, held);
        if (effect == PositionEffect.NONE) {
            long frozenLots = tradeId == NO_TRADE ? 0 : frozenLots(row, side, PositionEffect.NONE);
            closable -= Math.max(table.lots(row, side), frozenLots);
        }
        long closedLots = Math.clamp(closable, 0, lots);
        long olderLots = table.olderLots(row, held);
        long closedMicros = table.priceMicros(row, held);
        long freeOlderLots =
                switch (effect) {
                    case OPEN, CLOSE_TODAY -> 0;
                    case CLOSE_YESTERDAY -> olderLots;
                    case NONE, CLOSE -> olderLots - frozenLots(row, side, PositionEffect.CLOSE_YESTERDAY);
                };
        table.take(row, held, closedLots, freeOlderLots);
        table.add(row, side, 0, lots - closedLots, priceMicros);
        long closedOlderLots = olderLots - table.olderLots(row, held);
        history.record(tradeId, row, signedLots, closedOlderLots, closedLots - closedOlderLots, closedMicros);
        emit(row);
    }

    private long frozenLots(int row, Side orderSide, PositionEffect effect) {
        return frozen.of(positions.accountId(row), positions.instrumentId(row), orderSide, effect);
    }

    /**
     * One side of a trade was taken back. One that is not remembered counts as a {@link #move}.
     *
     * @param lots signed, as the account had traded them
     * @param today the market's business date
     */
    public void bust(ErrorTrade trade, int accountId, long lots, int today) {
        if (areApart(accountId)) {
            int row = positions.find(accountId, trade.instrumentId());
            long priceMicros = trade.priceTicks() * instruments.tickMicros(trade.instrumentId());
            int change = history.find(trade.tradeId(), row, lots);
            if (change == SideHistory.NONE) {
                move(row, -lots, priceMicros);
            } else {
                history.undo(change, row, priceMicros, trade.businessDay() == today);
                emit(row);
            }
        }
    }

    /** One side of a trade got another price. @param lots signed, as the account had traded them */
    public void adjust(ErrorTrade trade, int accountId, long lots, long newPriceTicks) {
        int row = positions.find(accountId, trade.instrumentId());
        int change = areApart(accountId) ? history.find(trade.tradeId(), row, lots) : SideHistory.NONE;
        if (change != SideHistory.NONE) {
            long moreTicks = newPriceTicks - trade.priceTicks();
            history.reprice(change, row, moreTicks * instruments.tickMicros(trade.instrumentId()));
            emit(row);
        }
    }

    /** A row's instrument has expired. Both sides go on in the instruments that it turns into, at its final price. */
    public void expire(int row, int[] successorIds, long priceMicros) {
        if (table.isHeld(row)) {
            for (int id : successorIds) {
                int successor = holdings.obtainRow(positions.accountId(row), id);
                for (Side side : SIDES) {
                    table.add(successor, side, 0, table.lots(row, side), priceMicros);
                }
                emit(successor);
            }
            clear(row);
        }
    }

    private void clear(int row) {
        for (Side side : SIDES) {
            table.set(row, side, 0, 0, 0);
        }
        emit(row);
    }

    /** A row's lots count as older from now on. Readers do the same at a new business date, so nothing is emitted. */
    public void beginDay(int row) {
        if (table.isHeld(row)) {
            for (Side side : SIDES) {
                table.set(row, side, table.lots(row, side), 0, table.priceMicros(row, side));
            }
        }
    }

    private long priceMicros(int row, long lots, long valueMicros) {
        return valueMicros / (lots * instruments.unitsPerLot(positions.instrumentId(row)));
    }

    private static Side side(long signedLots) {
        return signedLots > 0 ? Side.BUY : Side.SELL;
    }

    private void emit(int row) {
        events.sideLotsSet(
                positions.accountId(row),
                positions.instrumentId(row),
                table.lots(row, Side.BUY),
                table.todayLots(row, Side.BUY),
                table.priceMicros(row, Side.BUY),
                table.lots(row, Side.SELL),
                table.todayLots(row, Side.SELL),
                table.priceMicros(row, Side.SELL));
    }

    /** Emits an account's rows of a state image. @return how many */
    public int writeImage(int accountId) {
        if (!areApart(accountId)) {
            return 0;
        }
        events.positionModeSet(accountId, true);
        int rows = 1;
        BitSet ids = positions.instrumentsOf(accountId);
        for (int id = ids.nextSetBit(0); id >= 0; id = ids.nextSetBit(id + 1)) {
            if (table.isHeld(positions.find(accountId, id))) {
                emit(positions.find(accountId, id));
                rows++;
            }
        }
        return rows;
    }

    /** Checks that the sides give the net positions, and cover what orders have frozen. Between commands only. */
    public void audit() {
        for (long lots : expectedLots) {
            Recount.check(0, lots, "lots announced and not booked", 0);
        }
        for (int id = 1; id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                int accountId = positions.accountId(row);
                long netLots = table.lots(row, Side.BUY) - table.lots(row, Side.SELL);
                Recount.check(areApart(accountId) ? positions.lots(row) : 0, netLots, "sides of account", accountId);
                for (int i = 0; areApart(accountId) && i < SIDES.length; i++) {
                    long excess = frozenLots(row, SIDES[i], PositionEffect.NONE) - table.lots(row, SIDES[i].opposite());
                    Recount.check(0, Math.max(0, excess), "lots frozen and not held by account", accountId);
                }
            }
        }
    }

    /** Writes the accounts, their lots and the history. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("sideLots");
        accountIds.stream().forEach(writer::writeInt);
        writer.writeInt(END);
        for (int id = 1; !accountIds.isEmpty() && id <= instruments.highestId(); id++) {
            for (int row = positions.first(id); row != Positions.NONE; row = positions.next(row)) {
                if (table.isHeld(row)) {
                    writeRow(writer, row);
                }
            }
        }
        writer.writeInt(END);
        history.writeTo(writer);
    }

    private void writeRow(SnapshotWriter writer, int row) {
        writer.writeInt(positions.instrumentId(row));
        writer.writeInt(positions.accountId(row));
        for (Side side : SIDES) {
            writer.writeLong(table.olderLots(row, side));
            writer.writeLong(table.todayLots(row, side));
            writer.writeLong(table.priceMicros(row, side));
        }
    }

    /** Reads them, after the positions and their lots of today. */
    public void readFrom(SnapshotReader reader) {
        reader.section("sideLots");
        for (int accountId = reader.readInt(); accountId != END; accountId = reader.readInt()) {
            accountIds.set(accountId);
        }
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            int row = holdings.obtainRow(reader.readInt(), id);
            for (Side side : SIDES) {
                table.set(row, side, reader.readLong(), reader.readLong(), reader.readLong());
            }
        }
        history.readFrom(reader);
    }
}
