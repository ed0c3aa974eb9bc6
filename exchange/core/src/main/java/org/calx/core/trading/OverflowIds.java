package org.calx.core.trading;

import java.util.ArrayDeque;
import java.util.Queue;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.VenueLimits;
import org.calx.model.internal.Resends;

/**
 * The client order ids that have left their accounts' rings within the last {@link Resends#WINDOW_NS}.
 *
 * <p>All accounts share one queue, whose entries are numbered in order of arrival. A hash chain leads from newer entries
 * to older ones, and ends below the oldest number, so expiry unlinks nothing. The queue reuses its pages, and allocates
 * one only when it is longer than ever before.
 */
final class OverflowIds {
    private static final int IDS_PER_ORDER = 16;

    /** Each account has this many places beyond the shared ones, so that no load keeps it from closing. */
    private static final int RESERVED_IDS = 64;

    private static final int MIN_CAPACITY = 1 << 21;
    private static final int MIN_CHAINS = 1 << 16;
    private static final int PAGE_BITS = 10;
    private static final int PAGE_IDS = 1 << PAGE_BITS;

    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int PAYLOAD = 2;
    private static final int ORDER_ID = 3;
    private static final int ADDED_NS = 4;

    /** The lower half has the account, negated for a reserved place. The upper half has the distance to the chain's next older entry. */
    private static final int LINK_AND_ACCOUNT = 5;

    private static final int COLUMNS = 6;

    private final int capacity;
    private final int chainCount;
    private final long[][] pages;
    private final Queue<long[]> sparePages;
    private final int[] countOfAccount;
    private final byte[] reservedOfAccount;

    /** No id of the account has a larger low half, which spares a search to clients that count their orders up. */
    private final long[] largestLowOfAccount;

    private long[] newestOfChain;
    private long oldest = 1;
    private long next = 1;

    OverflowIds(VenueLimits limits) {
        capacity = Math.max(MIN_CAPACITY, IDS_PER_ORDER * limits.maxOrders());
        chainCount = Math.max(MIN_CHAINS, 2 * Integer.highestOneBit(limits.maxOrders()));
        // A power of two with room for the two pages that are partly used.
        pages = new long[2 * Integer.highestOneBit((capacity + RESERVED_IDS * limits.maxAccounts()) / PAGE_IDS + 2)][];
        reservedOfAccount = new byte[limits.maxAccounts() + 1];
        sparePages = new ArrayDeque<>(pages.length);
        countOfAccount = new int[limits.maxAccounts() + 1];
        largestLowOfAccount = new long[limits.maxAccounts() + 1];
    }

    /** Whether the account holds fewer places than are free. So a busy account always leaves room for a quieter one. */
    boolean hasRoom(int accountId) {
        return countOfAccount[accountId] < capacity - (next - oldest);
    }

    /** Whether one of the account's reserved places is free. */
    boolean hasReservedRoom(int accountId) {
        return reservedOfAccount[accountId] < RESERVED_IDS;
    }

    /** Whether so few places are taken that ids of orders which ended without a fill are kept too. */
    boolean hasSpareRoom() {
        return next - oldest < capacity / IDS_PER_ORDER;
    }

    /** Forgets the ids whose time is over. */
    void expire(long nowNs) {
        while (oldest < next && nowNs - get(oldest, ADDED_NS) >= Resends.WINDOW_NS) {
            countOfAccount[accountId(oldest)]--;
            if (holder(oldest) < 0) {
                reservedOfAccount[accountId(oldest)]--;
            }
            int page = page(oldest++);
            if (page != page(oldest)) {
                sparePages.add(pages[page]);
                pages[page] = null;
            }
        }
    }

    /** Returns the id's order, {@link ClientOrderIdTable#NEW}, or {@link ClientOrderIdTable#CONFLICT} for another payload. */
    long find(int accountId, long high, long low, long payload) {
        long entry = newestOfChain[chain(accountId, high, low)];
        while (entry >= oldest) {
            if (get(entry, LOW) == low && get(entry, HIGH) == high && accountId(entry) == accountId) {
                return get(entry, PAYLOAD) == payload ? get(entry, ORDER_ID) : ClientOrderIdTable.CONFLICT;
            }
            entry -= get(entry, LINK_AND_ACCOUNT) >>> Integer.SIZE;
        }
        return ClientOrderIdTable.NEW;
    }

    /** Whether the account may have an id with this low half here. Only then may {@link #find} be called. */
    boolean mayHave(int accountId, long low) {
        return countOfAccount[accountId] != 0 && low <= largestLowOfAccount[accountId];
    }

    /** Adds an id, for which there must be a shared or a reserved place. */
    void add(int accountId, long high, long low, long payload, long orderId, long nowNs) {
        append(hasRoom(accountId) ? accountId : -accountId, high, low, payload, orderId, nowNs);
    }

    private void append(int holder, long high, long low, long payload, long orderId, long nowNs) {
        int accountId = Math.abs(holder);
        if (holder < 0) {
            reservedOfAccount[accountId]++;
        }
        if (newestOfChain == null) {
            newestOfChain = new long[chainCount];
        }
        if (pages[page(next)] == null) {
            pages[page(next)] = sparePages.isEmpty() ? new long[PAGE_IDS * COLUMNS] : sparePages.remove();
        }
        int chain = chain(accountId, high, low);
        long distance = Math.min(next - newestOfChain[chain], Integer.MAX_VALUE);
        long[] page = pages[page(next)];
        int offset = offset(next);
        page[offset + HIGH] = high;
        page[offset + LOW] = low;
        page[offset + PAYLOAD] = payload;
        page[offset + ORDER_ID] = orderId;
        page[offset + ADDED_NS] = nowNs;
        page[offset + LINK_AND_ACCOUNT] = distance << Integer.SIZE | Integer.toUnsignedLong(holder);

        newestOfChain[chain] = next++;
        countOfAccount[accountId]++;
        largestLowOfAccount[accountId] = Math.max(largestLowOfAccount[accountId], low);
    }

    /** Text fills an id from its highest byte, so the upper bits are folded down before they are mixed again. */
    private int chain(int accountId, long high, long low) {
        long hash = ClientOrderIds.hash(high ^ high >>> Integer.SIZE, low);
        long mixed = ClientOrderIds.hash(accountId, hash ^ hash >>> Integer.SIZE);
        return (int) (mixed >>> Integer.SIZE) & chainCount - 1;
    }

    private int accountId(long entry) {
        return Math.abs(holder(entry));
    }

    private int holder(long entry) {
        return (int) get(entry, LINK_AND_ACCOUNT);
    }

    private long get(long entry, int column) {
        return pages[page(entry)][offset(entry) + column];
    }

    private int page(long entry) {
        return (int) (entry >>> PAGE_BITS) & pages.length - 1;
    }

    private static int offset(long entry) {
        return ((int) entry & PAGE_IDS - 1) * COLUMNS;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("overflow ids");
        writer.writeLong(next - oldest);
        for (long entry = oldest; entry < next; entry++) {
            writer.writeInt(holder(entry));
            for (int column = HIGH; column <= ADDED_NS; column++) {
                writer.writeLong(get(entry, column));
            }
        }
    }

    void readFrom(SnapshotReader reader) {
        reader.section("overflow ids");
        for (long left = reader.readLong(); left > 0; left--) {
            append(
                    reader.readInt(),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readLong(),
                    reader.readLong());
        }
    }
}
