package org.calx.core.trading;

import java.util.Arrays;
import org.calx.core.book.Orders;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ProtocolVersion;

/**
 * The live orders in a snapshot, by slot, each with the orders behind it: in its account's list and in its queue. So they
 * are written as they lie in memory, which a million orders in the order of their lists do not. Slots are part of order
 * ids, and alike on every replica. What is near its neighbour's is written as the difference.
 */
final class OrderTableSnapshot {
    private static final int NO_SUCCESSOR = 0;

    private final OrderTable table;
    private final Orders orders;
    private final OrderDetails details;
    private final RareTerms rareTerms;
    private final boolean hasLinks;

    /** @param version that the venue is at: up to the fourth each order names the one that it is linked with */
    OrderTableSnapshot(OrderTable table, ProtocolVersion version) {
        this.table = table;
        orders = table.orders();
        details = table.details();
        rareTerms = table.rareTerms();
        hasLinks = !hasRareTerms(version);
    }

    /** Whether rare terms are written by themselves, all in one section. */
    static boolean hasRareTerms(ProtocolVersion version) {
        return version.compareTo(ProtocolVersion.ORDER_TERMS) >= 0;
    }

    void write(SnapshotWriter writer) {
        writer.writeInt(orders.size());
        int before = Orders.NONE;
        long enteredNs = 0;
        for (int slot = orders.nextLive(0); slot != Orders.NONE; slot = orders.nextLive(slot + 1)) {
            writer.writeInt(slot - before);
            writer.writeLong(Orders.sequenceOf(orders.orderId(slot)));
            writer.writeInt(orders.accountId(slot));
            writer.writeInt(orders.instrumentId(slot));
            writer.writeInt(orders.side(slot));
            writer.writeLong(orders.priceTicks(slot));
            writer.writeLong(orders.remainingLots(slot));
            writer.writeLong(orders.originalLots(slot));
            writer.writeLong(details.enteredNs(slot) - enteredNs);
            details.writeTo(writer, slot);
            if (hasLinks) {
                writer.writeLong(rareTerms.get(slot, RareTerms.LINKED_ORDER_ID));
            }
            writeSuccessor(writer, slot, orders.nextOfAccount(slot));
            writeSuccessor(writer, slot, table.book(orders.instrumentId(slot)).nextInQueue(slot));
            before = slot;
            enteredNs = details.enteredNs(slot);
        }
    }

    private static void writeSuccessor(SnapshotWriter writer, int slot, int next) {
        writer.writeInt(next == Orders.NONE ? NO_SUCCESSOR : next - slot);
    }

    /** Reads them into the empty table. */
    void read(SnapshotReader reader) {
        int count = reader.readInt();
        Chains accounts = new Chains(orders.capacity());
        Chains queues = new Chains(orders.capacity());
        int slot = Orders.NONE;
        long enteredNs = 0;
        for (int i = 0; i < count; i++) {
            slot += reader.readInt();
            orders.restore(
                    Orders.orderId(reader.readLong(), slot),
                    reader.readInt(),
                    reader.readInt(),
                    reader.readInt(),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readLong());
            enteredNs += reader.readLong();
            details.readFrom(reader, slot, enteredNs);
            if (hasLinks) {
                rareTerms.set(slot, RareTerms.LINKED_ORDER_ID, reader.readLong());
            }
            accounts.add(slot, reader.readInt());
            queues.add(slot, reader.readInt());
        }
        for (int first = orders.nextLive(0); first != Orders.NONE; first = orders.nextLive(first + 1)) {
            for (int of = accounts.ifFirst(first); of != Orders.NONE; of = accounts.next(of)) {
                table.restoreOfAccount(of);
            }
            for (int in = queues.ifFirst(first); in != Orders.NONE; in = queues.next(in)) {
                table.restorePlace(in);
            }
        }
    }

    /** Lists of slots, known by who follows whom. */
    private static final class Chains {
        private final int[] next;
        private final boolean[] follows;

        Chains(int capacity) {
            next = new int[capacity];
            follows = new boolean[capacity];
            Arrays.fill(next, Orders.NONE);
        }

        void add(int slot, int toNext) {
            if (toNext != NO_SUCCESSOR) {
                next[slot] = slot + toNext;
                follows[slot + toNext] = true;
            }
        }

        /** The slot, if no other one is before it in its list. */
        int ifFirst(int slot) {
            return follows[slot] ? Orders.NONE : slot;
        }

        int next(int slot) {
            return next[slot];
        }
    }
}
