package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.OrderType;
import org.calx.model.ProtocolVersion;
import org.calx.model.VenueLimits;

/**
 * The remembered client order ids of every account. Its last ids are in its own ring, and from {@link
 * ProtocolVersion#SAFE_RESENDS} they then wait in the {@link OverflowIds}.
 */
public final class ClientOrderIdTable {
    /** The order has no client order id, or one that is not remembered. */
    static final long NEW = 0;

    /** The client order id is remembered for an order with other contents. */
    static final long CONFLICT = -1;

    /** Up to this many ids in all, every account gets its whole window when it is opened, and the order path never allocates. */
    private static final long PREALLOCATED_IDS = 1 << 21;

    private static final int INITIAL_IDS = 16;
    private static final int GROWTH = 4;

    /** Shared by the accounts of a larger venue until their first id. It is never written. */
    private final ClientOrderIds none = new ClientOrderIds(2);

    private final ClientOrderIds[] ofAccount;
    private final int window;
    private final boolean preallocates;
    private final TradingTables tables;
    private final OverflowIds overflow;

    /** Where each working order's id was put in its account's ring, by the order's slot. */
    private final int[] placeOfSlot;

    ClientOrderIdTable(TradingTables tables) {
        this.tables = tables;
        VenueLimits limits = tables.limits();
        overflow = new OverflowIds(limits);
        placeOfSlot = new int[limits.maxOrders()];
        window = limits.clientOrderIdWindow();
        preallocates = (long) window * limits.maxAccounts() <= PREALLOCATED_IDS;
        ofAccount = new ClientOrderIds[limits.maxAccounts() + 1];
    }

    /** Makes room for the ids of a new account. */
    public void open(int accountId) {
        ofAccount[accountId] = preallocates ? new ClientOrderIds(window) : none;
    }

    /** The order that the same entry made before, {@link #NEW} or {@link #CONFLICT}. */
    long find(OrderEntry order, boolean hasRareTerms, long nowNs) {
        if (hasNone(order)) {
            return NEW;
        }
        overflow.expire(nowNs);
        ClientOrderIds ids = ofAccount[order.accountId];
        int place = ids.find(order.clientOrderIdHigh, order.clientOrderIdLow);
        if (place != ClientOrderIds.NONE) {
            return ids.payload(place) == payload(order, hasRareTerms) ? ids.orderId(place) : CONFLICT;
        }
        return overflow.mayHave(order.accountId, order.clientOrderIdLow)
                ? overflow.find(
                        order.accountId, order.clientOrderIdHigh, order.clientOrderIdLow, payload(order, hasRareTerms))
                : NEW;
    }

    /** Whether the order's id can be remembered without forgetting another one too early. */
    boolean hasRoom(OrderEntry order) {
        return hasNone(order)
                || overflow.hasRoom(order.accountId)
                || !overflows(ofAccount[order.accountId])
                || closes(order) && overflow.hasReservedRoom(order.accountId);
    }

    private boolean closes(OrderEntry order) {
        long heldLots = -order.side.sign() * tables.clearing().positionLots(order.accountId, order.instrumentId);
        return order.reduceOnly || order.positionEffect.closes() || order.quantityLots <= heldLots;
    }

    /** Remembers the order that a new client order id made. */
    void remember(OrderEntry order, boolean hasRareTerms, int slot, long orderId, long nowNs) {
        if (hasNone(order)) {
            return;
        }
        ClientOrderIds ids = preallocates ? ofAccount[order.accountId] : withRoom(order.accountId);
        if (overflows(ids)) {
            ids.copyOldest(overflow, order.accountId, nowNs);
        }
        placeOfSlot[slot] = ids.nextPlace();
        ids.remember(order.clientOrderIdHigh, order.clientOrderIdLow, payload(order, hasRareTerms), orderId);
    }

    /** Notes that an order has ended without a fill. A copy of it would trade at most once, so its id may go early. */
    void markUnfilled(int accountId, int slot, long orderId) {
        if (tables.has(ProtocolVersion.SAFE_RESENDS)) {
            ofAccount[accountId].markDroppable(placeOfSlot[slot], orderId);
        }
    }

    /** Whether the ring's next id displaces one that the overflow keeps. */
    private boolean overflows(ClientOrderIds ids) {
        return ids.count() >= window
                && (overflow.hasSpareRoom() || !ids.isDroppable(ids.nextPlace()))
                && tables.has(ProtocolVersion.SAFE_RESENDS);
    }

    /** Grows the account's ring before it would forget an id that is still within the window. */
    private ClientOrderIds withRoom(int accountId) {
        ClientOrderIds ids = ofAccount[accountId];
        if (ids == none || ids.count() == ids.capacity() && ids.capacity() < window) {
            ofAccount[accountId] = ids.copy(capacityFor(ids.count() + 1));
        }
        return ofAccount[accountId];
    }

    private int capacityFor(long ids) {
        int capacity = INITIAL_IDS;
        while (capacity < ids && capacity < window) {
            capacity *= GROWTH;
        }
        return Math.min(capacity, window);
    }

    private static boolean hasNone(OrderEntry order) {
        return (order.clientOrderIdHigh | order.clientOrderIdLow) == 0;
    }

    /**
     * Digest of what the order asks for. Each field is multiplied by an odd number of its own, so that no multiplication
     * waits for another; it tells a client's mistakes and does not resist an adversary, who could fool only himself.
     */
    private static long payload(OrderEntry order, boolean hasRareTerms) {
        long terms = (long) order.instrumentId << 8
                | order.side.ordinal() << 6
                | order.type.ordinal() << 4
                | order.timeInForce.ordinal() << 1
                | (order.postOnly ? 1 : 0);
        long price = order.type == OrderType.MARKET ? 0 : order.priceTicks;
        long sum = terms * 0x9E3779B185EBCA87L
                + Long.rotateLeft(price * 0xC2B2AE3D27D4EB4FL, 31)
                + Long.rotateLeft(order.quantityLots * 0x165667B19E3779F9L, 17)
                + Long.rotateLeft(order.labelHigh * 0x85EBCA77C2B2AE63L, 47)
                + Long.rotateLeft(order.labelLow * 0x27D4EB2F165667C5L, 7)
                + (hasRareTerms ? order.digestOfRareTerms() : 0);
        return (sum ^ sum >>> 32) * 0xC2B2AE3D27D4EB4FL;
    }

    /** Writes all ids, account by account. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("clientOrderIds");
        for (ClientOrderIds ids : ofAccount) {
            if (ids != null) {
                ids.writeTo(writer);
            }
        }
        if (tables.has(ProtocolVersion.SAFE_RESENDS)) {
            overflow.writeTo(writer);
        }
    }

    /** Reads all ids; the accounts have been opened in it, and the orders have been read. */
    public void readFrom(SnapshotReader reader) {
        reader.section("clientOrderIds");
        for (int accountId = 1; accountId < ofAccount.length; accountId++) {
            long count = ofAccount[accountId] == null ? 0 : reader.readLong();
            if (count != 0) {
                if (!preallocates) {
                    ofAccount[accountId] = new ClientOrderIds(capacityFor(count));
                }
                ofAccount[accountId].readFrom(reader, count);
                restorePlaces(ofAccount[accountId]);
            }
        }
        if (tables.has(ProtocolVersion.SAFE_RESENDS)) {
            overflow.readFrom(reader);
        }
    }

    private void restorePlaces(ClientOrderIds ids) {
        for (int place = 0; place < Math.min(ids.count(), ids.capacity()); place++) {
            int slot = tables.orders().orders().slotOf(ids.orderId(place));
            if (slot != Orders.NONE) {
                placeOfSlot[slot] = place;
            }
        }
    }
}
