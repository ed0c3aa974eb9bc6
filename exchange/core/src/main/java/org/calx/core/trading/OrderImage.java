package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ProtocolVersion;

/**
 * The orders in a state image: a walk through all books that goes on while orders come and go. An order that moves in its book while
 * an image runs is told once more, because it may have moved behind the walk.
 */
public final class OrderImage {
    private final OrderTable table;
    private final Orders orders;
    private final OrderDetails details;
    private final RareAttributes attributes;
    private final ExchangeEvents events;
    private boolean isRunning;

    OrderImage(TradingTables tables, RareAttributes attributes) {
        table = tables.orders();
        orders = table.orders();
        details = table.details();
        this.attributes = attributes;
        events = tables.events();
    }

    /** An image begins, with other things: its orders follow, those that wait for a trigger last. */
    public void begin() {
        isRunning = true;
        table.cursor().restart();
        beginVersion();
    }

    /**
     * The venue goes to another version of its protocol. Snapshots of those without stops do not have the walk through what waits: it
     * begins alike in a restored venue and in one that was not.
     */
    public void beginVersion() {
        table.waiting().firstCursor().restart();
        table.waiting().otherCursor().restart();
    }

    /** Tells the next order. @return whether there was one; if not, the image is over */
    public boolean tellNext() {
        int slot = table.cursor().next();
        slot = slot == Orders.NONE ? table.waiting().firstCursor().next() : slot;
        slot = slot == Orders.NONE ? table.waiting().otherCursor().next() : slot;
        isRunning = slot != Orders.NONE;
        if (isRunning) {
            tell(slot);
        }
        return isRunning;
    }

    /** An order has gone to the back of a queue. */
    void moved(int slot) {
        if (isRunning) {
            tell(slot);
        }
    }

    /** What waits for a trigger is not in a book: its trigger tells it. */
    private void tell(int slot) {
        if (!table.isWaiting(slot)) {
            tellInBook(slot);
        }
        attributes.tell(slot);
    }

    private void tellInBook(int slot) {
        events.imageOrder(
                orders.orderId(slot),
                orders.accountId(slot),
                orders.instrumentId(slot),
                table.sideOf(slot),
                details.timeInForce(slot),
                details.isPostOnly(slot),
                orders.priceTicks(slot),
                orders.originalLots(slot),
                table.remainingLots(slot),
                details.clientOrderIdHigh(slot),
                details.clientOrderIdLow(slot),
                details.labelHigh(slot),
                details.labelLow(slot),
                details.enteredNs(slot));
    }

    /** Writes where the walk stands, in the form of the venue's protocol version. */
    public void writeTo(SnapshotWriter writer, ProtocolVersion version) {
        table.cursor().writeTo(writer);
        if (OrderTableSnapshot.hasRareTerms(version)) {
            table.waiting().firstCursor().writeTo(writer);
        }
        if (version.compareTo(ProtocolVersion.SPREADS_AND_PROTECTIONS) >= 0) {
            table.waiting().otherCursor().writeTo(writer);
        }
    }

    /** Takes it up again. @param running whether an image runs */
    public void readFrom(SnapshotReader reader, ProtocolVersion version, boolean running) {
        isRunning = running;
        table.cursor().readFrom(reader);
        if (OrderTableSnapshot.hasRareTerms(version)) {
            table.waiting().firstCursor().readFrom(reader);
        }
        if (version.compareTo(ProtocolVersion.SPREADS_AND_PROTECTIONS) >= 0) {
            table.waiting().otherCursor().readFrom(reader);
        }
    }
}
