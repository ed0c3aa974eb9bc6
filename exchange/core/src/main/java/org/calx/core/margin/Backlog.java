package org.calx.core.margin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.calx.core.position.Positions;
import org.calx.core.reference.Instrument;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.AmountRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.model.Rating;
import org.calx.model.Side;

/**
 * The accounts whose margin is stale, after a change that touched too much for one command.
 *
 * <p>A change of prices or rules holds at once for every decision: an account whose margin is stale is revalued before anything is
 * decided about it, and the rest in bounded steps of the log's timer. What is kept of a stale margin is not looked at; positions, open
 * lots and reaches, which depend on no table, are right all the time.
 */
public final class Backlog {
    /** Positions and orders revalued in one step; a step goes over by what its last account has. */
    public static final int STEP = 512;

    /** Requirements that snapshots of versions before {@link ProtocolVersion#ORDER_TERMS} have of each account. */
    private static final int NUMBERED_CURRENCIES = 3;

    private static final int END = 0;

    private final int step;
    private final StaleAccounts stale;
    private final Instruments instruments;
    private final Positions positions;
    private final MarginTable table;
    private final AccountTotals totals;
    private final Credits credits;
    private final ContractRates rates;
    private final WorkingOrders workingOrders;
    private final Contributions contributions;
    private final QuoteSums quotes;
    private final Deltas deltas;
    private final OwnOrderVisitor addOrder = this::addOrder;
    private final OwnPairVisitor addPair = this::addPair;
    private final OwnOrderVisitor addSpread = this::addSpread;
    private final OwnQuoteVisitor addQuote = this::addQuote;
    private final OwnOrderVisitor countOrder = this::countOrder;
    private final long[] unrealised = new long[Currency.count()];
    private int cursor;
    private int summed;
    private int units;

    /** A requirement that was told before a snapshot. */
    private record Told(int accountId, Currency currency, long micros) {}

    /** The accounts with stale margins in a snapshot, and what was told of them, until the restoration ends. */
    private final BitSet restored = new BitSet();

    private final List<Told> restoredTold = new ArrayList<>();

    Backlog(int step, StaleAccounts stale, Tables tables) {
        this.step = step;
        this.stale = stale;
        instruments = tables.instruments();
        positions = tables.positions();
        table = tables.margins();
        totals = tables.totals();
        credits = tables.credits();
        rates = tables.rates();
        workingOrders = tables.workingOrders();
        contributions = tables.contributions();
        quotes = tables.quotes();
        deltas = new Deltas(instruments);
    }

    /** Whether so many positions and orders are too many for one command. */
    boolean isTooMuch(long rows) {
        return rows > step;
    }

    /** The positions and orders in an instrument. */
    long rows(int instrumentId) {
        return (long) positions.count(instrumentId) + workingOrders.ordersIn(instrumentId);
    }

    /** The positions and orders of an account. */
    long rowsOf(int accountId) {
        units = 0;
        for (int row = table.rows().first(accountId);
                row != MarginTable.NONE;
                row = table.rows().next(row)) {
            for (int at = table.rows().firstPosition(row); at != Positions.NONE; at = positions.nextOfMargin(at)) {
                units++;
            }
        }
        workingOrders.forEachOf(accountId, countOrder);
        return units;
    }

    private void countOrder(int instrumentId, Side side, long priceTicks, long lots) {
        units++;
    }

    /** Whether there are stale margins, and {@link #step()} is wanted. */
    public boolean isAny() {
        return stale.isAny();
    }

    /** Whether the account's margin is stale. */
    public boolean isStale(int accountId) {
        return stale.has(accountId);
    }

    /** Makes the margin stale of everybody who has or had anything in the instrument. */
    void putStale(int instrumentId) {
        for (int row = positions.first(instrumentId); row != Positions.NONE; row = positions.next(row)) {
            stale.add(positions.accountId(row));
        }
    }

    void putAccountStale(int accountId) {
        stale.add(accountId);
    }

    /**
     * Revalues the account if its margin is stale. Its working orders must be what is reserved for it: who releases something of it
     * before the decision asks for this first; at any other question about its money it is done by itself.
     */
    public void revalue(int accountId) {
        if (stale.has(accountId)) {
            sumUp(accountId);
        }
    }

    /** Revalues the next accounts, as many as a step has. @return how many */
    public int step() {
        int accounts = 0;
        int left = step;
        while (stale.isAny() && left > 0) {
            int accountId = stale.next(cursor);
            if (accountId < 0) {
                cursor = 0;
            } else {
                cursor = accountId + 1;
                left -= 1 + sumUp(accountId);
                accounts++;
            }
        }
        return accounts;
    }

    /** Sums up an account's margin from scratch. @return its positions and orders */
    private int sumUp(int accountId) {
        stale.remove(accountId);
        cursor = stale.isAny() ? cursor : 0;
        summed = accountId;
        units = 0;
        table.forgetPreview();
        Arrays.fill(unrealised, 0);
        for (int row = table.rows().first(accountId);
                row != MarginTable.NONE;
                row = table.rows().next(row)) {
            table.sumDeltas(row, instruments, deltas);
            table.clearLosses(row);
            quotes.clear(row);
            addPositions(row);
        }
        workingOrders.forEachOf(accountId, addOrder);
        workingOrders.forEachPairOf(accountId, addPair);
        workingOrders.forEachInSpreadsOf(accountId, addSpread);
        workingOrders.forEachQuoteOf(accountId, addQuote);
        for (int code = 0; code < unrealised.length; code++) {
            totals.setUnrealised(accountId, Currency.of(code), unrealised[code]);
            totals.touch(accountId, Currency.of(code));
        }
        credits.invalidate(accountId);
        return units;
    }

    private void addPositions(int row) {
        Rating rating = rates.rating(summed);
        long sum = 0;
        for (int at = table.rows().firstPosition(row); at != Positions.NONE; at = positions.nextOfMargin(at)) {
            Instrument instrument = instruments.row(positions.instrumentId(at));
            long lots = positions.lots(at);
            table.addPosition(
                    table.rows().get(row),
                    rates.losses(),
                    instruments.riskArrays().offset(instrument.id(), rating),
                    lots);
            if (instrument.isSpecial()) {
                table.policies().addPosition(at, lots);
            }
            if (!instrument.isPremiumStyle()) {
                sum += instrument.valueMicros(lots, instrument.valuationMicros()) - positions.openValueMicros(at);
            }
            units++;
        }
        unrealised[rates.currencyOfProduct(table.rows().productId(row)).ordinal()] += sum;
    }

    private void addOrder(int instrumentId, Side side, long priceTicks, long lots) {
        contributions.addOrder(positions.find(summed, instrumentId), side, priceTicks, lots);
        units++;
    }

    private void addPair(int instrumentId, long buyTicks, long buyLots, long sellTicks, long sellLots) {
        contributions.addPair(positions.find(summed, instrumentId), buyTicks, buyLots, sellTicks, sellLots, 1);
    }

    private void addSpread(int spreadId, Side side, long priceTicks, long lots) {
        contributions.addSpread(summed, spreadId, side, priceTicks, lots);
    }

    private void addQuote(int instrumentId, int group, Side side, long priceTicks, long lots) {
        quotes.add(positions.find(summed, instrumentId), group, side, priceTicks, lots);
    }

    /** Writes whose margin is stale, and what was told of it: it is older than what a restored house would tell. */
    void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        writer.section("re-evaluation");
        writer.writeInt(cursor);
        for (int id = stale.next(0); id >= 0; id = stale.next(id + 1)) {
            writer.writeInt(id);
            for (int code = 0; code < NUMBERED_CURRENCIES && !AmountRows.areIn(version); code++) {
                writer.writeLong(totals.toldMicros(id, Currency.of(code)));
            }
        }
        writer.writeInt(END);
        if (AmountRows.areIn(version)) {
            writeTold(writer);
        }
    }

    private void writeTold(SnapshotWriter writer) {
        for (int id = stale.next(0); id >= 0; id = stale.next(id + 1)) {
            for (int code = 0; code < Currency.count(); code++) {
                long told = totals.toldMicros(id, Currency.of(code));
                if (told != 0) {
                    AmountRows.write(writer, id, code, told);
                }
            }
        }
        AmountRows.end(writer);
    }

    void readFrom(SnapshotReader reader, ProtocolVersion version) {
        reader.section("re-evaluation");
        cursor = reader.readInt();
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            restored.set(id);
            for (int code = 0; code < NUMBERED_CURRENCIES && !AmountRows.areIn(version); code++) {
                restoredTold.add(new Told(id, Currency.of(code), reader.readLong()));
            }
        }
        if (AmountRows.areIn(version)) {
            AmountRows.read(reader, (id, currency, micros) -> restoredTold.add(new Told(id, currency, micros)));
        }
    }

    /** Makes stale what was, when everything else has been restored. */
    void endRestore() {
        for (int id = restored.nextSetBit(0); id >= 0; id = restored.nextSetBit(id + 1)) {
            stale.add(id);
            for (int code = 0; code < Currency.count(); code++) {
                totals.setTold(id, Currency.of(code), 0);
            }
        }
        for (Told told : restoredTold) {
            totals.setTold(told.accountId(), told.currency(), told.micros());
        }
        restored.clear();
        restoredTold.clear();
    }
}
