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
 * <p>All accounts share one queue of words. An entry has a stem, which is an id without its last character, and one or
 * more ids with that stem. A hash chain leads from newer entries to older ones, and ends below the oldest word, so
 * expiry unlinks nothing. The queue reuses its pages, and allocates one only when it is longer than ever before.
 */
final class OverflowIds {
    private static final int IDS_PER_ORDER = 16;

    /** Each account has this many places beyond the shared ones, so that no load keeps it from closing. */
    private static final int RESERVED_IDS = 64;

    private static final int MIN_CAPACITY = 1 << 21;
    private static final int MIN_CHAINS = 1 << 16;
    private static final int PAGE_BITS = 13;
    private static final int PAGE_WORDS = 1 << PAGE_BITS;
    private static final long CHARACTER = 0xFF;

    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int ADDED_NS = 2;

    /** The lower half has the account, negated for a reserved place. The upper half has the distance to the chain's next older entry. */
    private static final int LINK_AND_ACCOUNT = 3;

    private static final int HEADER_WORDS = 4;

    /** An id has its payload, whose lowest byte is its last character instead, and its order's id, negated if more follow. */
    private static final int ID_WORDS = 2;

    /** A place holds an entry with one id. */
    private static final int PLACE_WORDS = HEADER_WORDS + ID_WORDS;

    private final int capacityWords;
    private final int chainCount;
    private final long[][] pages;
    private final Queue<long[]> sparePages;
    private final int[] wordsOfAccount;
    private final byte[] reservedOfAccount;

    /** No id of the account has a larger unsigned low half, which spares a search to clients that count their orders up. */
    private final long[] largestLowOfAccount;

    private long[] newestOfChain;
    private long oldest = 1;
    private long next = 1;
    private long newest;

    OverflowIds(VenueLimits limits) {
        capacityWords = PLACE_WORDS * Math.max(MIN_CAPACITY, IDS_PER_ORDER * limits.maxOrders());
        chainCount = Math.max(MIN_CHAINS, 2 * Integer.highestOneBit(limits.maxOrders()));
        // A power of two with room for the two pages that are partly used.
        long maxWords = capacityWords + PLACE_WORDS * (1 + (long) RESERVED_IDS * limits.maxAccounts());
        pages = new long[2 * Integer.highestOneBit((int) (maxWords / PAGE_WORDS) + 2)][];
        reservedOfAccount = new byte[limits.maxAccounts() + 1];
        sparePages = new ArrayDeque<>(pages.length);
        wordsOfAccount = new int[limits.maxAccounts() + 1];
        largestLowOfAccount = new long[limits.maxAccounts() + 1];
    }

    /** Whether the account holds fewer places than are free. So a busy account always leaves room for a quieter one. */
    boolean hasRoom(int accountId) {
        return wordsOfAccount[accountId] < capacityWords - (next - oldest);
    }

    /** Whether one of the account's reserved places is free. */
    boolean hasReservedRoom(int accountId) {
        return reservedOfAccount[accountId] < RESERVED_IDS;
    }

    /** Whether so few places are taken that ids of orders which ended without a fill are kept too. */
    boolean hasSpareRoom() {
        return next - oldest < capacityWords / IDS_PER_ORDER;
    }

    /** Forgets the ids whose time is over. */
    void expire(long nowNs) {
        while (oldest < next && nowNs - get(oldest, ADDED_NS) >= Resends.WINDOW_NS) {
            long end = end(oldest);
            wordsOfAccount[accountId(oldest)] -= (int) (end - oldest);
            if (holder(oldest) < 0) {
                reservedOfAccount[accountId(oldest)]--;
            }
            int page = page(oldest);
            oldest = end;
            if (page != page(oldest)) {
                sparePages.add(pages[page]);
                pages[page] = null;
            }
        }
    }

    /** Returns the id's order, {@link ClientOrderIdTable#NEW}, or {@link ClientOrderIdTable#CONFLICT} for another payload. */
    long find(int accountId, long high, long low, long payload) {
        long stemHigh = stemHigh(high, low);
        long stemLow = stem(low);
        long wanted = tag(high, low, payload);
        long entry = newestOfChain[chain(accountId, stemHigh, stemLow)];
        while (entry >= oldest) {
            if (get(entry, LOW) == stemLow && get(entry, HIGH) == stemHigh && accountId(entry) == accountId) {
                for (long id = end(entry) - ID_WORDS; id >= entry + HEADER_WORDS; id -= ID_WORDS) {
                    if ((byte) get(id, 0) == (byte) wanted) {
                        return get(id, 0) == wanted ? Math.abs(get(id, 1)) : ClientOrderIdTable.CONFLICT;
                    }
                }
            }
            entry -= get(entry, LINK_AND_ACCOUNT) >>> Integer.SIZE;
        }
        return ClientOrderIdTable.NEW;
    }

    /** Whether the account may have an id with this low half here. Only then may {@link #find} be called. */
    boolean mayHave(int accountId, long low) {
        return wordsOfAccount[accountId] != 0 && Long.compareUnsigned(low, largestLowOfAccount[accountId]) <= 0;
    }

    /** Adds an id, for which there must be a shared or a reserved place. */
    void add(int accountId, long high, long low, long payload, long orderId, long nowNs) {
        begin(hasRoom(accountId) ? accountId : -accountId, stemHigh(high, low), stem(low), nowNs);
        append(accountId, tag(high, low, payload));
        append(accountId, orderId);
        raiseLargestLow(accountId, low);
    }

    /** Whether the account's entry that was just added takes this id too. A quiet table gives each id its own time. */
    boolean canExtend(int accountId, long high, long low) {
        return !hasSpareRoom()
                && hasRoom(accountId)
                && get(newest, LOW) == stem(low)
                && get(newest, HIGH) == stemHigh(high, low);
    }

    /** Adds an id that {@link #canExtend} allows. */
    void extend(int accountId, long high, long low, long payload, long orderId) {
        pages[page(next - 1)][offset(next - 1)] *= -1;
        append(accountId, tag(high, low, payload));
        append(accountId, orderId);
        raiseLargestLow(accountId, low);
    }

    private void begin(int holder, long high, long low, long nowNs) {
        int accountId = Math.abs(holder);
        if (holder < 0) {
            reservedOfAccount[accountId]++;
        }
        if (newestOfChain == null) {
            newestOfChain = new long[chainCount];
        }

        int chain = chain(accountId, high, low);
        long distance = Math.min(next - newestOfChain[chain], Integer.MAX_VALUE);
        newest = next;
        newestOfChain[chain] = next;
        append(accountId, high);
        append(accountId, low);
        append(accountId, nowNs);
        append(accountId, distance << Integer.SIZE | Integer.toUnsignedLong(holder));
    }

    private void raiseLargestLow(int accountId, long low) {
        if (Long.compareUnsigned(low, largestLowOfAccount[accountId]) > 0) {
            largestLowOfAccount[accountId] = low;
        }
    }

    private void append(int accountId, long word) {
        if (pages[page(next)] == null) {
            pages[page(next)] = sparePages.isEmpty() ? new long[PAGE_WORDS] : sparePages.remove();
        }
        pages[page(next)][offset(next)] = word;
        next++;
        wordsOfAccount[accountId]++;
    }

    /** The number of the word after an entry. */
    private long end(long entry) {
        long end = entry + PLACE_WORDS;
        while (get(end, -1) < 0) {
            end += ID_WORDS;
        }
        return end;
    }

    /** Sets all bits of the last character, which is the lowest byte that is not zero. */
    private static long stem(long half) {
        return half == 0 ? 0 : half | CHARACTER << (Long.numberOfTrailingZeros(half) & -Byte.SIZE);
    }

    private static long stemHigh(long high, long low) {
        return low == 0 ? stem(high) : high;
    }

    /** An id's first word. */
    private static long tag(long high, long low, long payload) {
        long half = low == 0 ? high : low;
        long lastCharacter = half >>> (Long.numberOfTrailingZeros(half) & -Byte.SIZE) & CHARACTER;
        return payload & ~CHARACTER | lastCharacter;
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
        return pages[page(entry + column)][offset(entry + column)];
    }

    private int page(long entry) {
        return (int) (entry >>> PAGE_BITS) & pages.length - 1;
    }

    private static int offset(long entry) {
        return (int) entry & PAGE_WORDS - 1;
    }

    void writeTo(SnapshotWriter writer) {
        writer.section("overflow ids");
        writer.writeLong(next - oldest);
        for (long entry = oldest; entry < next; entry = end(entry)) {
            writer.writeInt(holder(entry));
            long words = end(entry) - entry;
            for (int column = HIGH; column < words; column++) {
                if (column != LINK_AND_ACCOUNT) {
                    writer.writeLong(get(entry, column));
                }
            }
        }
    }

    void readFrom(SnapshotReader reader) {
        reader.section("overflow ids");
        for (long end = next + reader.readLong(); next < end; ) {
            begin(reader.readInt(), reader.readLong(), reader.readLong(), reader.readLong());
            // No id is larger than its stem.
            raiseLargestLow(accountId(newest), get(newest, LOW));
            do {
                append(accountId(newest), reader.readLong());
                append(accountId(newest), reader.readLong());
            } while (get(next, -1) < 0);
        }
    }
}
