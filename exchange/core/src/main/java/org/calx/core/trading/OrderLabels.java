package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.LongLabel;

/** Labels of more than 16 characters: what they have beyond is told after the order. */
public final class OrderLabels extends RareAttribute {
    private static final int WORDS = LongLabel.REST_LONGS;

    private final Orders orders;
    private final RareTerms terms;
    private final ExchangeEvents events;

    OrderLabels(TradingTables tables) {
        orders = tables.orders().orders();
        terms = tables.orders().rareTerms();
        events = tables.events();
    }

    @Override
    void accept(int slot, OrderEntry order) {
        for (int i = 0; order.hasLongLabel() && i < WORDS; i++) {
            terms.set(slot, RareTerms.REST_OF_LABEL + i, order.restOfLabel[i]);
        }
        tell(slot);
    }

    @Override
    void tell(int slot) {
        if (isLong(slot)) {
            events.orderLabelled(
                    orders.accountId(slot),
                    orders.orderId(slot),
                    word(slot, 0),
                    word(slot, 1),
                    word(slot, 2),
                    word(slot, 3),
                    word(slot, 4),
                    word(slot, 5));
        }
    }

    private boolean isLong(int slot) {
        return word(slot, 0) != 0;
    }

    private long word(int slot, int index) {
        return terms.get(slot, RareTerms.REST_OF_LABEL + index);
    }

    /** Writes them as protocol version 4 does, in a section of their own: each after its slot, and {@link Orders#NONE}. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("orderLabels");
        for (int slot = orders.nextLive(0); slot != Orders.NONE; slot = orders.nextLive(slot + 1)) {
            if (isLong(slot)) {
                writer.writeInt(slot);
                for (int i = 0; i < WORDS; i++) {
                    writer.writeLong(word(slot, i));
                }
            }
        }
        writer.writeInt(Orders.NONE);
    }

    /** Reads them. */
    public void readFrom(SnapshotReader reader) {
        reader.section("orderLabels");
        for (int slot = reader.readInt(); slot != Orders.NONE; slot = reader.readInt()) {
            for (int i = 0; i < WORDS; i++) {
                terms.set(slot, RareTerms.REST_OF_LABEL + i, reader.readLong());
            }
        }
    }
}
