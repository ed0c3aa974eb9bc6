package org.calx.core.reference;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.MakerDuty;
import org.calx.model.RejectReason;

/**
 * What market makers owe. The exchange only keeps the terms, so that everybody who reads its events has the same ones: how far they are kept
 * decides nothing here, and is counted from the events.
 */
public final class DutyTable {
    /** Most duties. */
    public static final int CAPACITY = 1_024;

    private final TreeMap<Long, MakerDuty> duties = new TreeMap<>();
    private final Accounts accounts;
    private final Products products;

    public DutyTable(Accounts accounts, Products products) {
        this.accounts = accounts;
        this.products = products;
    }

    /** By account, then by product, futures first. */
    private static long key(MakerDuty duty) {
        return firstKey(duty.accountId()) + duty.productId() * 2L + (duty.options() ? 1 : 0);
    }

    private static long firstKey(int accountId) {
        return (long) accountId << 32;
    }

    /** Why a duty cannot be set or taken away, or {@link RejectReason#NONE}. */
    public RejectReason check(MakerDuty duty) {
        if (!duty.isPossible()) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(duty.accountId())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!products.exists(duty.productId())) {
            return RejectReason.UNKNOWN_PRODUCT;
        }
        boolean isNew = duty.isOwed() && !duties.containsKey(key(duty));
        return isNew && duties.size() == CAPACITY ? RejectReason.CAPACITY_REACHED : RejectReason.NONE;
    }

    /** Sets a checked duty, or takes it away. */
    public void set(MakerDuty checked) {
        if (checked.isOwed()) {
            duties.put(key(checked), checked);
        } else {
            duties.remove(key(checked));
        }
    }

    /** How many duties there are. */
    public int size() {
        return duties.size();
    }

    /** An account's duties, by product. */
    public Collection<MakerDuty> of(int accountId) {
        return duties.isEmpty()
                ? List.of()
                : duties.subMap(firstKey(accountId), firstKey(accountId + 1)).values();
    }

    /** Writes all. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("duties");
        writer.writeInt(duties.size());
        duties.values().forEach(duty -> write(writer, duty));
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("duties");
        for (int left = reader.readInt(); left > 0; left--) {
            set(read(reader));
        }
    }

    /** Writes one. */
    public static void write(SnapshotWriter writer, MakerDuty duty) {
        writer.writeInt(duty.accountId());
        writer.writeInt(duty.productId());
        writer.writeInt(duty.options() ? 1 : 0);
        writer.writeInt(duty.months());
        writer.writeInt(duty.strikes());
        writer.writeInt(duty.leastSeries());
        writer.writeLong(duty.minimumLots());
        writer.writeLong(duty.spreadTicks());
        writer.writeInt(duty.spreadBps());
        writer.writeInt(duty.timeShareBps());
        writer.writeInt(duty.answerShareBps());
        writer.writeLong(duty.answerNs());
        writer.writeLong(duty.shownNs());
        writer.writeLong(duty.fillGraceNs());
        writer.writeInt(duty.lastDaysFree());
        writer.writeInt(duty.firstDay());
        writer.writeInt(duty.tier());
    }

    /** Reads what {@link #write} wrote. */
    public static MakerDuty read(SnapshotReader reader) {
        return new MakerDuty(
                reader.readInt(),
                reader.readInt(),
                reader.readInt() != 0,
                reader.readInt(),
                reader.readInt(),
                reader.readInt(),
                reader.readLong(),
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readInt(),
                reader.readLong(),
                reader.readLong(),
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readInt());
    }
}
