package org.calx.core.book;

import java.util.Arrays;
import java.util.Objects;

/**
 * The live orders of all books: a pool of slots in primitive arrays.
 *
 * <p>A slot is an integer from 0 to capacity - 1 and the handle of an order for as long as it lives; callers keep columns
 * of their own in arrays with the same index. The order id is {@code sequence << SLOT_BITS | slot}, so finding an order
 * by its id is a mask and one comparison, and an id stays unknown for ever once its order is released.
 *
 * <p>The slot given out is always the lowest free one. Which slot comes next is therefore a function of the live orders
 * alone, and a pool rebuilt by {@link #restore} goes on exactly as the one it was taken from.
 *
 * <p>The orders of an account are linked in order of allocation. Mass cancel and protection walk that list and never
 * scan the pool. To rebuild the lists, link each account's restored orders in list order.
 *
 * <p>A full pool is a value, {@link #NONE}. Reading a slot that is not allocated gives stale values, not an error.
 */
public final class Orders {

    /** No slot: a full pool, an unknown order id, the end of a list. */
    public static final int NONE = -1;

    /** Bits of an order id that hold the slot. */
    public static final int SLOT_BITS = 24;

    /** Largest capacity of a pool. */
    public static final int MAX_CAPACITY = 1 << SLOT_BITS;

    /** Largest order sequence: ids stay positive. */
    public static final long MAX_SEQUENCE = Long.MAX_VALUE >> SLOT_BITS;

    private static final long SLOT_MASK = MAX_CAPACITY - 1L;

    private static final int ID_BITS = 17;

    /** Stands in a place for this id of an account or an instrument and all others that do not fit. */
    private static final int LARGE = (1 << ID_BITS) - 1;

    // What a book reads, two orders a cache line where an array and its header of two words begin with one, as large
    // ones do.
    private static final int STRIDE_BITS = 2;
    private static final int ID = 2;
    private static final int PRICE = 3;
    private static final int REMAINING = 4;
    private static final int PLACE = 5;

    // A place is level, account, instrument and side in one word.
    private static final int INSTRUMENT_SHIFT = 1;
    private static final int ACCOUNT_SHIFT = 18;
    private static final int LEVEL_SHIFT = 35;
    private static final long NO_LEVEL = -1L << LEVEL_SHIFT;

    /** How many levels a place can tell apart. */
    static final int MAX_LEVELS = 1 << Long.SIZE - 1 - LEVEL_SHIFT;

    // What only its callers read.
    private static final int TERMS = 3;
    private static final int ORIGINAL = 0;
    private static final int FIRST_WORD = 1;

    private static final long FREE_ID = -1;

    private final int capacity;
    private final int accountCapacity;
    private final long[] fields;
    private final long[] terms;
    private final Queues queues;
    private final Rings rings;
    private final FreeSlots free;
    private int size;

    /** Account and instrument of each order that has a {@link #LARGE} one; made for the first, unless accounts can have such ids. */
    private int[] largeIds;

    /**
     * A pool with all its memory taken at once.
     *
     * @param capacity most live orders, from 1 to {@link #MAX_CAPACITY}
     * @param accountCapacity accounts are numbered from 0 to this - 1
     */
    public Orders(int capacity, int accountCapacity) {
        if (capacity < 1 || capacity > MAX_CAPACITY) {
            throw new IllegalArgumentException("order capacity " + capacity + " is not in 1.." + MAX_CAPACITY);
        }
        if (accountCapacity < 1) {
            throw new IllegalArgumentException("account capacity " + accountCapacity + " is not positive");
        }
        this.capacity = capacity;
        this.accountCapacity = accountCapacity;
        fields = new long[(capacity << STRIDE_BITS) + ID];
        terms = new long[capacity * TERMS];
        Arrays.fill(fields, FREE_ID);
        queues = new Queues(capacity, accountCapacity);
        rings = queues.rings();
        free = new FreeSlots(capacity);
        largeIds = accountCapacity > LARGE ? new int[2 * capacity] : null;
    }

    /** The order id that an order of this sequence has in this slot. */
    public static long orderId(long orderSequence, int slot) {
        return orderSequence << SLOT_BITS | slot;
    }

    /** The sequence within an order id. */
    public static long sequenceOf(long orderId) {
        return orderId >>> SLOT_BITS;
    }

    /**
     * Takes the lowest free slot and writes a new order into it, not resting anywhere yet.
     *
     * @param orderSequence from 0 to {@link #MAX_SEQUENCE}, never used before
     * @param quantityLots original and remaining lots, more than 0
     * @return its slot, or {@link #NONE} when the pool is full
     */
    public int allocate(
            long orderSequence, int accountId, int instrumentId, int side, long priceTicks, long quantityLots) {
        int slot = free.takeLowest();
        if (slot != NONE) {
            long orderId = orderId(orderSequence, slot);
            write(slot, orderId, accountId, instrumentId, side, priceTicks, quantityLots, quantityLots);
            rings.append(head(accountId), Rings.ofAccount(slot));
        }
        return slot;
    }

    /**
     * Writes an order of a snapshot into the slot its id names; {@link #linkToAccount} follows.
     *
     * @return its slot
     * @throws IllegalStateException when that slot is taken or beyond the capacity
     */
    public int restore(
            long orderId,
            int accountId,
            int instrumentId,
            int side,
            long priceTicks,
            long remainingLots,
            long originalLots) {
        int slot = (int) (orderId & SLOT_MASK);
        if (slot >= capacity || !free.take(slot)) {
            throw new IllegalStateException("slot " + slot + " of order " + orderId + " is taken or out of range");
        }
        write(slot, orderId, accountId, instrumentId, side, priceTicks, remainingLots, originalLots);
        return slot;
    }

    private void write(
            int slot,
            long orderId,
            int accountId,
            int instrumentId,
            int side,
            long priceTicks,
            long remainingLots,
            long originalLots) {
        int at = slot << STRIDE_BITS;
        fields[at + ID] = orderId;
        fields[at + PRICE] = priceTicks;
        fields[at + REMAINING] = remainingLots;
        boolean fits = (accountId | instrumentId | accountId + 1 | instrumentId + 1) >>> ID_BITS == 0;
        long ids = fits
                ? (long) accountId << ACCOUNT_SHIFT | instrumentId << INSTRUMENT_SHIFT
                : keepLarge(slot, accountId, instrumentId);
        fields[at + PLACE] = NO_LEVEL | ids | side;
        setOriginalLots(slot, originalLots);
        size++;
    }

    private long keepLarge(int slot, int accountId, int instrumentId) {
        if (largeIds == null) {
            largeIds = new int[2 * capacity];
        }
        largeIds[2 * slot] = accountId;
        largeIds[2 * slot + 1] = instrumentId;
        return (long) LARGE << ACCOUNT_SHIFT | LARGE << INSTRUMENT_SHIFT;
    }

    /** Puts a restored order at the end of its account's list. */
    public void linkToAccount(int slot) {
        rings.append(head(accountId(slot)), Rings.ofAccount(slot));
    }

    /** Behind the accounts' heads come those of price levels, which an unknown account must not reach. */
    private int head(int accountId) {
        return rings.head(Objects.checkIndex(accountId, accountCapacity));
    }

    /** The lowest slot from this one on that has a live order, or {@link #NONE}. */
    public int nextLive(int from) {
        return from < capacity ? free.nextTaken(from, capacity) : NONE;
    }

    /**
     * Gives a slot back. Its order must be out of its book; its id is unknown from now on.
     *
     * @throws IllegalStateException when the slot is free or its order still rests
     */
    public void release(int slot) {
        int at = slot << STRIDE_BITS;
        if (fields[at + ID] == FREE_ID || isResting(slot)) {
            throw new IllegalStateException("slot " + slot + " is free or its order still rests");
        }
        rings.remove(Rings.ofAccount(slot));
        fields[at + ID] = FREE_ID;
        free.give(slot);
        size--;
    }

    /** Slot of the live order with this id, or {@link #NONE}; any {@code long} may be asked for. */
    public int slotOf(long orderId) {
        int slot = (int) (orderId & SLOT_MASK);
        return slot < capacity && orderId >= 0 && orderId(slot) == orderId ? slot : NONE;
    }

    /** Most live orders. */
    public int capacity() {
        return capacity;
    }

    /** Live orders. */
    public int size() {
        return size;
    }

    public long orderId(int slot) {
        return fields[(slot << STRIDE_BITS) + ID];
    }

    public int accountId(int slot) {
        int id = (int) (place(slot) >> ACCOUNT_SHIFT) & LARGE;
        return id == LARGE ? largeIds[2 * slot] : id;
    }

    public int instrumentId(int slot) {
        int id = (int) place(slot) >> INSTRUMENT_SHIFT & LARGE;
        return id == LARGE ? largeIds[2 * slot + 1] : id;
    }

    /** {@link BookSide#BID} or {@link BookSide#ASK}. */
    public int side(int slot) {
        return (int) place(slot) & 1;
    }

    public long priceTicks(int slot) {
        return fields[(slot << STRIDE_BITS) + PRICE];
    }

    /** Lots not yet filled or cancelled. */
    public long remainingLots(int slot) {
        return fields[(slot << STRIDE_BITS) + REMAINING];
    }

    /** Lots the order came in with, or was last amended to. */
    public long originalLots(int slot) {
        return terms[slot * TERMS + ORIGINAL];
    }

    /** Whether the order stands in a book's queue. */
    public boolean isResting(int slot) {
        return place(slot) >= 0;
    }

    /**
     * Gives an order that does not rest a new price and new remaining lots, as when it is cancelled, changed and rested
     * again, or rested after it was filled in part on the way in.
     *
     * @throws IllegalStateException when the order rests
     */
    public void amend(int slot, long priceTicks, long remainingLots) {
        if (isResting(slot)) {
            throw new IllegalStateException("order in slot " + slot + " rests");
        }
        int at = slot << STRIDE_BITS;
        fields[at + PRICE] = priceTicks;
        fields[at + REMAINING] = remainingLots;
    }

    /** Sets the original lots; for an amended quantity. */
    public void setOriginalLots(int slot, long originalLots) {
        terms[slot * TERMS + ORIGINAL] = originalLots;
    }

    /** Slot of the account's oldest live order, or {@link #NONE}. */
    public int firstOfAccount(int accountId) {
        return rings.slotAfter(head(accountId));
    }

    /** Slot of the same account's next younger live order, or {@link #NONE}. Ask before releasing {@code slot}. */
    public int nextOfAccount(int slot) {
        return rings.slotAfter(Rings.ofAccount(slot));
    }

    /**
     * What the caller has set; until then a value of an earlier order.
     *
     * @param word 0 or 1
     */
    public long word(int slot, int word) {
        return terms[slot * TERMS + FIRST_WORD + word];
    }

    /** Keeps one of two words of the caller's beside the order's original lots. */
    public void setWord(int slot, int word, long value) {
        terms[slot * TERMS + FIRST_WORD + word] = value;
    }

    void setPriceTicks(int slot, long priceTicks) {
        fields[(slot << STRIDE_BITS) + PRICE] = priceTicks;
    }

    void setRemainingLots(int slot, long remainingLots) {
        fields[(slot << STRIDE_BITS) + REMAINING] = remainingLots;
    }

    /** The level this order stands in; {@link #NONE} while it does not rest. */
    int level(int slot) {
        return (int) (place(slot) >> LEVEL_SHIFT);
    }

    void setLevel(int slot, int level) {
        fields[(slot << STRIDE_BITS) + PLACE] = place(slot) & ~NO_LEVEL | (long) level << LEVEL_SHIFT;
    }

    private long place(int slot) {
        return fields[(slot << STRIDE_BITS) + PLACE];
    }

    Queues queues() {
        return queues;
    }
}
