package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.ProRata;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.MatchingRows;
import org.calx.core.reference.Products;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.model.RejectReason;

/** The products in which the orders at a price share what comes in, and their top orders. In all others the oldest order is the first. */
public final class Allocations {
    private static final int END = 0;

    private final Products products;
    private final Instruments instruments;
    private final OrderTable table;
    private final ExchangeEvents events;
    private final TopOrders tops;
    private final ExecutableLots executable;

    /** By product; null where the oldest order is the first. */
    private final MatchingRules[] rules = new MatchingRules[Products.CAPACITY + 1];

    private final ProRata[] shares = new ProRata[Products.CAPACITY + 1];

    Allocations(TradingTables tables, ExecutableLots executable) {
        this.executable = executable;
        products = tables.products();
        instruments = tables.instruments();
        table = tables.orders();
        events = tables.events();
        tops = new TopOrders(table, tables.limits().maxInstruments());
    }

    /** Whether the orders of an instrument share. */
    boolean areIn(int instrumentId) {
        return shares[instruments.productId(instrumentId)] != null;
    }

    /** Whether those of a product do. */
    public boolean areInProduct(int productId) {
        return shares[productId] != null;
    }

    /** The rules of a product that exists. */
    public MatchingRules rules(int productId) {
        return areInProduct(productId) ? rules[productId] : MatchingRules.priceTime(productId);
    }

    /** Sets a product's rules for what comes in from now on. No order has priority until the next that betters its market. */
    public RejectReason setRules(MatchingRules wanted) {
        if (!wanted.arePossible()) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!products.exists(wanted.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        put(wanted);
        for (int id = 1; id <= instruments.highestId(); id++) {
            if (instruments.exists(id) && instruments.productId(id) == wanted.productId()) {
                tops.forget(id);
            }
        }
        events.matchingRulesSet(wanted);
        return RejectReason.NONE;
    }

    private void put(MatchingRules checked) {
        int id = checked.productId();
        boolean isShared = checked.algorithm() == MatchingAlgorithm.PRO_RATA;
        rules[id] = isShared ? checked : null;
        shares[id] = isShared
                ? new ProRata(
                        table.orders(), checked.minimumLots(), checked.topLots(), table.cursor()::leaving, executable)
                : null;
    }

    /** Trades the order at hand with those that rest in its instrument, up to the first of an account that it avoids. */
    void trade(Fills fills, long limitTicks, int mostFills, int avoidedAccountId) {
        int instrumentId = table.orders().instrumentId(fills.slot);
        int side = table.orders().side(fills.slot);
        executable.begin(fills.slot);
        shares[instruments.productId(instrumentId)].match(
                table.book(instrumentId),
                side,
                limitTicks,
                fills.remainingLots,
                mostFills,
                tops.of(instrumentId, BookSide.opposite(side)),
                avoidedAccountId,
                fills);
    }

    /** The top orders of all books. */
    TopOrders tops() {
        return tops;
    }

    /** Forgets the top orders of an instrument that is removed. */
    void removeInstrument(int instrumentId) {
        tops.forget(instrumentId);
    }

    /** Writes rules and top orders. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("allocations");
        for (int id = 1; id <= Products.CAPACITY; id++) {
            if (areInProduct(id)) {
                MatchingRows.write(writer, rules[id]);
            }
        }
        writer.writeInt(END);
        tops.writeTo(writer);
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("allocations");
        for (int id = reader.readInt(); id != END; id = reader.readInt()) {
            put(MatchingRows.read(reader, id));
        }
        tops.readFrom(reader);
    }
}
