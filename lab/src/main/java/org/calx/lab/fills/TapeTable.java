package org.calx.lab.fills;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.maker.internal.tape.TapeRow;
import org.calx.model.Side;
import org.calx.table.ContractName;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a table of trades, best prices or changes of price levels. */
@NullMarked
final class TapeTable {
    private static final String SNAPSHOT = "is_snapshot";

    private final Tape tape;

    /** The time of the snapshot that each book is in. A file may have nothing but snapshots. */
    private final Map<Tape.Listing, Long> snapshotNs = new HashMap<>();

    private TapeTable(Tape tape) {
        this.tape = tape;
    }

    static void read(Path file, @Nullable LocalDate date, Tape tape) {
        List<TapeRow> rows = TapeRow.all(file, date);
        boolean isNewestFirst =
                !rows.isEmpty() && rows.getFirst().timeNs() > rows.getLast().timeNs();
        TapeTable reader = new TapeTable(tape);
        int skipped = 0;
        for (TapeRow row : isNewestFirst ? rows.reversed() : rows) {
            try {
                skipped += reader.add(row) ? 0 : 1;
            } catch (IllegalArgumentException e) {
                throw row.table().refuseRow(row.row(), e.getMessage());
            }
        }
        if (skipped == rows.size()) {
            throw new IllegalArgumentException(
                    file + ": needs trades with price and amount, or quotes with bid and ask");
        }
        if (rows.getFirst().text("price").isEmpty()
                && !rows.getFirst().text("close").isEmpty()) {
            tape.notes.add(file.getFileName() + ": each candle counts as one trade at its close."
                    + " Its time must be its end, or the strategy sees that price early.");
        }
        tape.notes.add(file.getFileName() + ": skipped " + skipped + " of " + rows.size() + " rows"
                + (skipped > 0 ? ", which have no positive price or size, or an expired option." : "."));
    }

    /** Returns whether the row had an event. */
    private boolean add(TapeRow row) {
        long timeNs = row.timeNs();
        long price = Tape.fixed(row.price());
        long size = Tape.fixed(row.size());
        boolean isLevel = !row.text(SNAPSHOT).isEmpty() && price > 0 && row.side() != null;
        boolean isTrade = row.text(SNAPSHOT).isEmpty() && price > 0 && size > 0;
        if (!isLevel && !isTrade && !row.hasQuotes()) {
            return false;
        }
        ContractName contract = row.contract();
        if (contract != null && contract.expiry().toEpochDay() < TimeUnit.NANOSECONDS.toDays(timeNs)) {
            // The demo's calendar is not that of its timestamps.
            tape.notes.add("Some rows are later than their expiry. Such futures count as undated.");
            if (contract.isOption()) {
                return false;
            }
            contract = null;
        }
        Tape.Listing listing = tape.listing(row.symbol(), contract);
        long underlying = Tape.fixed(row.number("index_price", "underlying_price"));
        if (listing.isOption() && underlying > 0) {
            tape.events.add(new Tape.Event(timeNs, Tape.Kind.UNDERLYING, listing, null, underlying, size));
        }
        if (isLevel) {
            if (!row.table().truth(row.row(), row.table().place(SNAPSHOT))) {
                snapshotNs.remove(listing);
            } else if (!Long.valueOf(timeNs).equals(snapshotNs.put(listing, timeNs))) {
                tape.events.add(new Tape.Event(timeNs, Tape.Kind.CLEAR, listing, null, 0, 0));
            }
            tape.events.add(new Tape.Event(timeNs, Tape.Kind.LEVEL, listing, row.side(), price, size));
        }
        if (isTrade) {
            Tape.Event trade = new Tape.Event(timeNs, Tape.Kind.TRADE, listing, row.side(), price, size);
            tape.add(new Tape.Trade(row.text("trade_id", "agg_trade_id", "id"), trade));
        }
        if (row.hasQuotes()) {
            addBest(row, timeNs, listing, Side.BUY);
            addBest(row, timeNs, listing, Side.SELL);
        }
        return true;
    }

    private void addBest(TapeRow row, long timeNs, Tape.Listing listing, Side side) {
        long price = Tape.fixed(row.best(side));
        long size = Tape.fixed(row.bestSize(side));
        if (price > 0 && size == 0) {
            tape.notes.add("Best prices without a size are assumed to have a size of 1.");
            size = Tape.ONE;
        }
        tape.events.add(new Tape.Event(timeNs, Tape.Kind.BEST, listing, side, price, size));
    }
}
