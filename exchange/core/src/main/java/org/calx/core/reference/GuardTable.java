package org.calx.core.reference;

import org.calx.core.contract.NumericBounds;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.MarketGuards;
import org.calx.model.RejectReason;

/** How each product's market is protected beside its parameters. */
public final class GuardTable {
    /** An order may be worth anything. */
    public static final long NO_LIMIT = Long.MAX_VALUE;

    private static final long MAX_VALUE_MICROS = NumericBounds.MAX_LOT_VALUE_MICROS * NumericBounds.MAX_LOTS;

    private static final int MAX_LIMIT_BPS = 100_000;
    private static final long MAX_HALT_NS = 24 * 3_600 * 1_000_000_000L;

    private final Products products;
    private final MarketGuards[] guards = new MarketGuards[Products.CAPACITY + 1];

    GuardTable(Products products) {
        this.products = products;
    }

    /** Why the guards cannot be set, or {@link RejectReason#NONE}. */
    public RejectReason check(MarketGuards wanted) {
        if (!products.exists(wanted.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        boolean isPossible = NumericBounds.isWithin(wanted.maxOrderValueMicros(), 0, MAX_VALUE_MICROS);
        return isPossible && areLimits(wanted) && isVolatileLimit(wanted) && areRanges(wanted)
                ? RejectReason.NONE
                : RejectReason.INVALID_PARAMETER;
    }

    /** Wider limits need first ones, and a halt between. */
    private static boolean areLimits(MarketGuards wanted) {
        boolean widens = wanted.widenedLimitBps() != 0;
        return NumericBounds.isWithin(wanted.dailyLimitBps(), 0, MAX_LIMIT_BPS)
                && NumericBounds.isWithin(wanted.widenedLimitBps(), 0, MAX_LIMIT_BPS)
                && NumericBounds.isWithin(wanted.limitHaltNs(), widens ? 1 : 0, widens ? MAX_HALT_NS : 0)
                && (!widens || wanted.dailyLimitBps() != 0 && wanted.widenedLimitBps() > wanted.dailyLimitBps());
    }

    /** One for volatile days replaces a usual one, and is inside the wider one too. */
    private static boolean isVolatileLimit(MarketGuards wanted) {
        int mostBps = wanted.dailyLimitBps() == 0 ? 0 : MAX_LIMIT_BPS;
        int widenedBps = wanted.widenedLimitBps();
        return NumericBounds.isWithin(wanted.volatileLimitBps(), 0, widenedBps == 0 ? mostBps : widenedBps - 1);
    }

    /** A call needs a range that it is for, and a range a call. */
    private static boolean areRanges(MarketGuards wanted) {
        boolean isAny = wanted.staticRangeBps() != 0 || wanted.dynamicRangeBps() != 0;
        return NumericBounds.isWithin(wanted.staticRangeBps(), 0, MAX_LIMIT_BPS)
                && NumericBounds.isWithin(wanted.dynamicRangeBps(), 0, MAX_LIMIT_BPS)
                && NumericBounds.isWithin(wanted.volatilityCallNs(), isAny ? 1 : 0, isAny ? MAX_HALT_NS : 0);
    }

    /** Replaces a product's guards by checked ones. */
    public void set(MarketGuards checked) {
        int id = checked.productId();
        guards[id] = checked.equals(MarketGuards.none(id)) ? null : checked;
        products.row(id).maxOrderValueMicros =
                checked.maxOrderValueMicros() == 0 ? NO_LIMIT : checked.maxOrderValueMicros();
    }

    /** Whether the product has any. */
    public boolean has(int productId) {
        return guards[productId] != null;
    }

    /** The product's guards, which may be none. */
    public MarketGuards of(int productId) {
        return has(productId) ? guards[productId] : MarketGuards.none(productId);
    }

    /** Most that an order may be worth, or {@link #NO_LIMIT}. */
    public long maxOrderValueMicros(int productId) {
        return products.row(productId).maxOrderValueMicros;
    }

    /** Writes the rows of products that have guards. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("guards");
        for (int id = 1; id <= Products.CAPACITY; id++) {
            if (has(id)) {
                writer.writeInt(id);
                write(writer, guards[id]);
            }
        }
        writer.writeInt(0);
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("guards");
        for (int id = reader.readInt(); id != 0; id = reader.readInt()) {
            set(read(reader, id));
        }
    }

    /** Writes guards, all but the id of the product. */
    public static void write(SnapshotWriter writer, MarketGuards row) {
        writer.writeLong(row.maxOrderValueMicros());
        writer.writeInt(row.dailyLimitBps());
        writer.writeInt(row.widenedLimitBps());
        writer.writeLong(row.limitHaltNs());
        writer.writeInt(row.volatileLimitBps());
        writer.writeInt(row.staticRangeBps());
        writer.writeInt(row.dynamicRangeBps());
        writer.writeLong(row.volatilityCallNs());
    }

    /** Reads what {@link #write} wrote. */
    public static MarketGuards read(SnapshotReader reader, int productId) {
        return new MarketGuards(
                productId,
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readInt(),
                reader.readLong());
    }
}
