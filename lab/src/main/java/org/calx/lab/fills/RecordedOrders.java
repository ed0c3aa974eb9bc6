package org.calx.lab.fills;

import java.util.Arrays;
import org.calx.core.book.Orders;

/**
 * Finds the slots of others' orders by their recorded ids, in all books of a replay. Chains run through the slots and are nearly all of one order or none:
 * a day asks a hundred million times, and a general map for each book took a third of its time.
 */
final class RecordedOrders {
    private static final int RECORDED_ID = 0;
    private static final int CHAINS = 1 << 16;

    private final Orders orders;
    private final int[] firsts = new int[CHAINS];
    private final int[] nexts;

    RecordedOrders(Orders orders) {
        this.orders = orders;
        nexts = new int[orders.capacity()];
        Arrays.fill(firsts, Orders.NONE);
    }

    /** {@link Orders#NONE} if no such order rests. */
    int slotOf(int instrumentId, long recordedId) {
        int slot = firsts[chain(recordedId)];
        while (slot != Orders.NONE
                && (orders.word(slot, RECORDED_ID) != recordedId || orders.instrumentId(slot) != instrumentId)) {
            slot = nexts[slot];
        }
        return slot;
    }

    void add(int slot, long recordedId) {
        int chain = chain(recordedId);
        orders.setWord(slot, RECORDED_ID, recordedId);
        nexts[slot] = firsts[chain];
        firsts[chain] = slot;
    }

    /** Forgets one that was added. */
    void remove(int slot) {
        int chain = chain(orders.word(slot, RECORDED_ID));
        int before = firsts[chain];
        if (before == slot) {
            firsts[chain] = nexts[slot];
            return;
        }
        while (nexts[before] != slot) {
            before = nexts[before];
        }
        nexts[before] = nexts[slot];
    }

    /** The low bits of the exchange's ids are its own slots, so that chains in use lie side by side and stay in the cache. */
    private static int chain(long recordedId) {
        return (int) recordedId & CHAINS - 1;
    }
}
