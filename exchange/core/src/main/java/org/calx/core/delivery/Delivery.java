package org.calx.core.delivery;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.contract.NumericBounds;
import org.calx.core.contract.PhysicalForward;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.WideMath;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;
import org.calx.model.Fixing;
import org.calx.model.InstrumentSpec;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;

/** What one seller owes one buyer after a forward's expiry, and the money that is held for it. */
final class Delivery {
    private static final int HOURS_A_DAY = 24;
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final ClearingTables tables;
    private final ListForward terms;
    final long id;
    final Allocation sides;
    final InstrumentSpec forward;

    /** Who has bought its next payments, and how much of them is left. */
    int assigneeId;

    long assignedMicros;

    private final long gpus;
    private final long priceMicros;

    /** GPU-hours by the last hour in which they can be made up. */
    private final DueAmounts shortfalls = new DueAmounts();

    /** Micros by the day on which the seller gets them. */
    private final DueAmounts earned = new DueAmounts();

    private DeliveryStatus status = DeliveryStatus.RUNNING;
    private long pledgedGpus;
    private int meteredHours;
    private long deliveredGpuHours;
    private long failedGpuHours;
    private long prepaidMicros;

    Delivery(ClearingTables tables, ListForward terms, long id, Allocation sides) {
        this.tables = tables;
        this.terms = terms;
        this.id = id;
        this.sides = sides;
        forward = tables.instruments().spec(terms.instrumentId());
        gpus = sides.lots() * forward.unitsPerLot() / PhysicalForward.hours(forward);
        priceMicros = PhysicalForward.KIND.finalPriceMicros(forward, tables.instruments(), tables.fixings());
    }

    /** Takes both bonds and the first day's price, whatever the sides have. @param freeGpus certified ones of the seller, which need no bond */
    void begin(long freeGpus) {
        pledgedGpus = Math.clamp(freeGpus, 0, gpus);
        prepaidMicros = priceOfNextMicros(HOURS_A_DAY);
        escrow(sides.buyerId(), bondMicros(gpus) + prepaidMicros);
        escrow(sides.sellerId(), bondMicros(gpus - pledgedGpus));
    }

    /** Books the next hour, or says why not. */
    RejectReason meter(int hour, long gpuHours, LongUnaryOperator possibleStartNs) {
        if (hour != meteredHours) {
            return RejectReason.HOUR_NOT_NEXT;
        }
        if (!isOver(hour)) {
            return RejectReason.HOUR_NOT_OVER;
        }
        if (gpuHours > gpus + shortfalls.sum()) {
            return RejectReason.QUANTITY_TOO_LARGE;
        }
        meteredHours++;
        deliveredGpuHours += gpuHours;
        prepaidMicros -= gpuHours * priceMicros;
        earned.add(forward.firstFixingDay() + hour / HOURS_A_DAY + terms.paymentDays(), gpuHours * priceMicros);
        shortfalls.takeOldest(gpuHours - gpus);
        shortfalls.add(hour + terms.cureHours(), Math.max(0, gpus - gpuHours - excusedGpuHours(hour, possibleStartNs)));
        compensate(true, shortfalls.takeDue(hour));
        paySeller(tables.today());
        if (hoursLeft() == 0) {
            end(DeliveryStatus.METERED);
        } else {
            prepay();
        }
        return RejectReason.NONE;
    }

    /** Books the same reading for the next hours, or says why not and books none. */
    RejectReason meter(int firstHour, int hours, long gpuHours, LongUnaryOperator possibleStartNs) {
        if (firstHour != meteredHours) {
            return RejectReason.HOUR_NOT_NEXT;
        }
        if (!isOver(firstHour + hours - 1)) {
            return RejectReason.HOUR_NOT_OVER;
        }
        if (gpuHours > gpus || hours > hoursLeft()) {
            return RejectReason.QUANTITY_TOO_LARGE;
        }
        for (int hour = firstHour; hour < firstHour + hours && isRunning(); hour++) {
            meter(hour, gpuHours, possibleStartNs);
        }
        return RejectReason.NONE;
    }

    /** The part of an hour in which the venue kept the delivery from beginning. Neither side pays for what is missing of it. */
    private long excusedGpuHours(int hour, LongUnaryOperator possibleStartNs) {
        long dueNs = (long) forward.firstFixingDay() * HOURS_A_DAY * HOUR_NS;
        long lateNs = possibleStartNs.applyAsLong(dueNs) - dueNs;
        return WideMath.multiplyDivideUp(gpus, Math.clamp(lateNs - hour * HOUR_NS, 0, HOUR_NS), HOUR_NS);
    }

    private boolean isOver(int hour) {
        return Math.floorDiv(tables.venueNowNs().getAsLong(), HOUR_NS)
                > (long) forward.firstFixingDay() * HOURS_A_DAY + hour;
    }

    /** Keeps a day ahead paid, as far as the buyer's free cash goes; he has failed when not even the next hour is. */
    private void prepay() {
        long freeMicros = tables.transfers().freeMicros(sides.buyerId(), currency());
        long micros = Math.clamp(priceOfNextMicros(HOURS_A_DAY) - prepaidMicros, 0, freeMicros);
        prepaidMicros += micros;
        escrow(sides.buyerId(), micros);
        if (prepaidMicros < priceOfNextMicros(1)) {
            end(DeliveryStatus.BUYER_FAILED);
        }
    }

    /** Gives the bonds back, and settles in cash what is not delivered. */
    void end(DeliveryStatus how) {
        status = how;
        escrow(sides.buyerId(), -bondMicros(gpus) - prepaidMicros);
        escrow(sides.sellerId(), -bondMicros(gpus - pledgedGpus));
        prepaidMicros = 0;
        pledgedGpus = 0;
        compensate(true, shortfalls.takeDue(Integer.MAX_VALUE));
        compensate(how == DeliveryStatus.SELLER_FAILED, gpus * hoursLeft());
    }

    /** Who fails pays what the other loses by buying or selling at the index instead, and the penalty. */
    private void compensate(boolean sellerFails, long gpuHours) {
        int sign = sellerFails ? 1 : -1;
        Fixing index = tables.fixings().latest(forward.productId(), tables.businessDay(forward.instrumentId()));
        long indexMicros = index == null
                ? priceMicros
                : Math.clamp(index.priceMicros(), 0, NumericBounds.MAX_LOT_VALUE_MICROS / forward.unitsPerLot());
        long micros = Math.multiplyExact(gpuHours, Math.max(0, sign * (indexMicros - priceMicros)))
                + shareMicros(gpuHours, terms.penaltyBps());
        failedGpuHours += gpuHours;
        tables.transfers()
                .pay(JournalKind.DELIVERY_DAMAGES, sides.sellerId(), sides.buyerId(), currency(), sign * micros);
    }

    /** Pays what is due by this day. @return whether anything was */
    boolean paySeller(int day) {
        long micros = earned.takeDue(day);
        long soldMicros = Math.min(micros, assignedMicros);
        if (soldMicros > 0) {
            assignedMicros -= soldMicros;
            tables.transfers()
                    .pay(JournalKind.DELIVERY_PAYMENT, HouseAccount.ESCROW, assigneeId, currency(), soldMicros);
        }
        tables.transfers()
                .pay(
                        JournalKind.DELIVERY_PAYMENT,
                        HouseAccount.ESCROW,
                        sides.sellerId(),
                        currency(),
                        micros - soldMicros);
        return micros != 0;
    }

    long paidMicros() {
        return deliveredGpuHours * priceMicros - earned.sum();
    }

    private void escrow(int accountId, long micros) {
        tables.transfers().pay(JournalKind.ESCROW, accountId, HouseAccount.ESCROW, currency(), micros);
    }

    private int hoursLeft() {
        return PhysicalForward.hours(forward) - meteredHours;
    }

    private long priceOfNextMicros(int hours) {
        return Math.multiplyExact(gpus * Math.min(hours, hoursLeft()) + shortfalls.sum(), priceMicros);
    }

    private long bondMicros(long bondedGpus) {
        return shareMicros(bondedGpus * PhysicalForward.hours(forward), terms.bondBps());
    }

    private long shareMicros(long gpuHours, int bps) {
        return WideMath.multiplyDivideUp(Math.multiplyExact(gpuHours, priceMicros), bps, RiskRules.UNIT_BPS);
    }

    long escrowMicros() {
        return prepaidMicros + earned.sum() + (isRunning() ? bondMicros(gpus) + bondMicros(gpus - pledgedGpus) : 0);
    }

    boolean isRunning() {
        return status == DeliveryStatus.RUNNING;
    }

    Currency currency() {
        return tables.instruments().currency(forward.instrumentId());
    }

    /** The seller's certified GPUs that this delivery needs at some time of another forward's period. */
    long pledgedDuring(InstrumentSpec other) {
        boolean meets = other.productId() == forward.productId()
                && other.firstFixingDay() <= forward.lastFixingDay()
                && forward.firstFixingDay() <= other.lastFixingDay();
        return meets ? pledgedGpus : 0;
    }

    void tell() {
        tables.events()
                .deliveryChanged(
                        id,
                        forward.instrumentId(),
                        sides.buyerId(),
                        sides.sellerId(),
                        gpus,
                        priceMicros,
                        meteredHours,
                        deliveredGpuHours,
                        shortfalls.sum(),
                        failedGpuHours,
                        escrowMicros(),
                        status);
    }

    void writeTo(SnapshotWriter writer) {
        writer.writeInt(forward.instrumentId());
        writer.writeLong(id);
        writer.writeInt(sides.buyerId());
        writer.writeInt(sides.sellerId());
        writer.writeLong(sides.lots());
        writer.writeInt(status.ordinal());
        writer.writeLong(pledgedGpus);
        writer.writeInt(meteredHours);
        writer.writeLong(deliveredGpuHours);
        writer.writeLong(failedGpuHours);
        writer.writeLong(prepaidMicros);
        shortfalls.writeTo(writer);
        earned.writeTo(writer);
    }

    static Delivery read(SnapshotReader reader, ClearingTables tables, Map<Integer, ListForward> terms) {
        Delivery read = new Delivery(
                tables,
                terms.get(reader.readInt()),
                reader.readLong(),
                new Allocation(reader.readInt(), reader.readInt(), reader.readLong()));
        read.status = DeliveryStatus.of(reader.readInt());
        read.pledgedGpus = reader.readLong();
        read.meteredHours = reader.readInt();
        read.deliveredGpuHours = reader.readLong();
        read.failedGpuHours = reader.readLong();
        read.prepaidMicros = reader.readLong();
        read.shortfalls.readFrom(reader);
        read.earned.readFrom(reader);
        return read;
    }
}
