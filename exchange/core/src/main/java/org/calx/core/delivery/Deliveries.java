package org.calx.core.delivery;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.clearing.Holds;
import org.calx.core.contract.NumericBounds;
import org.calx.core.contract.PhysicalForward;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.position.Recount;
import org.calx.core.reference.AccountRows;
import org.calx.core.reference.ClearingRows;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ClearingBounds;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.model.ClearingOrder.EndDelivery;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.MeterDelivery;
import org.calx.model.ClearingOrder.MeterDeliveryHours;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;
import org.calx.model.RiskRules;

/** Forwards that are delivered, the GPUs that may stand for them, and the deliveries that run or still hold money. */
public final class Deliveries {

    private final ClearingTables tables;
    private final Map<Integer, ListForward> terms = new TreeMap<>();
    private final AccountRows<CertifyCapacity> capacities = new AccountRows<>();
    private final Consumer<CertifyCapacity> teller = this::tell;
    private final Map<Long, Delivery> open = new TreeMap<>();
    private long lastId;

    public Deliveries(ClearingTables tables) {
        this.tables = tables;
    }

    /** Lists a forward, or says why not. */
    public RejectReason list(ListForward order) {
        InstrumentSpec forward = new InstrumentSpec(
                order.instrumentId(),
                order.symbol(),
                order.productId(),
                order.firstDay(),
                order.lastDay(),
                order.lastTradingDay(),
                order.unitsPerLot(),
                order.referencePriceMicros());
        boolean isPossible = NumericBounds.isWithin(order.bondBps(), 0, RiskRules.UNIT_BPS)
                && NumericBounds.isWithin(order.penaltyBps(), 0, RiskRules.UNIT_BPS)
                && NumericBounds.isWithin(order.cureHours(), 0, ClearingBounds.MAX_CURE_HOURS)
                && NumericBounds.isWithin(order.paymentDays(), 0, ClearingBounds.MAX_PAYMENT_DAYS);
        RejectReason reason = isPossible ? tables.list(forward, PhysicalForward.KIND) : RejectReason.INVALID_PARAMETER;
        if (reason == RejectReason.NONE) {
            keep(order);
            tellOfInstrument(order.instrumentId());
        }
        return reason;
    }

    private void keep(ListForward order) {
        terms.put(order.instrumentId(), order);
        tables.instruments().setKind(order.instrumentId(), PhysicalForward.KIND);
    }

    /** Sets an account's certified GPUs, for deliveries that begin from now on. */
    public RejectReason certify(CertifyCapacity order) {
        RejectReason reason = order.gpus() < 0
                ? RejectReason.INVALID_PARAMETER
                : tables.checkProduct(order.accountId(), order.productId());
        if (reason == RejectReason.NONE) {
            capacities.put(order.accountId(), order.productId(), order.gpus() == 0 ? null : order);
            tell(order);
        }
        return reason;
    }

    /** An instrument is about to expire: if it is a forward, its buyers get their sellers. */
    public void allocate(int instrumentId) {
        if (!terms.containsKey(instrumentId)) {
            return;
        }
        InstrumentSpec forward = tables.instruments().spec(instrumentId);
        long[] pledged = new long[tables.accounts().highestId() + 1];
        open.values().forEach(other -> pledged[other.sides.sellerId()] += other.pledgedDuring(forward));
        for (Allocation sides : Allocation.of(
                tables.transfers().holders(instrumentId, 1), tables.transfers().holders(instrumentId, -1))) {
            CertifyCapacity certified = capacities.get(sides.sellerId(), forward.productId());
            Delivery delivery = new Delivery(tables, terms.get(instrumentId), ++lastId, sides);
            delivery.begin(certified == null ? 0 : certified.gpus() - pledged[sides.sellerId()]);
            pledged[sides.sellerId()] += delivery.pledgedDuring(forward);
            open.put(delivery.id, delivery);
            delivery.tell();
        }
    }

    /** Books a delivery's next hour as if there had been no outage, or says why not. */
    public RejectReason meter(MeterDelivery order) {
        return meter(order, LongUnaryOperator.identity());
    }

    /** The same for several hours. */
    public RejectReason meter(MeterDeliveryHours order) {
        return meter(order, LongUnaryOperator.identity());
    }

    /**
     * Books a delivery's next hour, or says why not.
     *
     * @param possibleStartNs gives the venue time at which outages let a delivery begin, from the time at which it was due
     */
    public RejectReason meter(MeterDelivery order, LongUnaryOperator possibleStartNs) {
        if (order.gpuHours() < 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        Delivery delivery = open.get(order.deliveryId());
        RejectReason reason = delivery == null || !delivery.isRunning()
                ? RejectReason.UNKNOWN_DELIVERY
                : delivery.meter(order.hour(), order.gpuHours(), possibleStartNs);
        if (reason == RejectReason.NONE) {
            changed(delivery);
        }
        return reason;
    }

    /** Books several hours, or none. The hours after one in which the buyer fails are not booked. */
    public RejectReason meter(MeterDeliveryHours order, LongUnaryOperator possibleStartNs) {
        if (order.gpuHours() < 0 || !NumericBounds.isWithin(order.hours(), 1, MeterDeliveryHours.MAX_HOURS)) {
            return RejectReason.INVALID_PARAMETER;
        }
        Delivery delivery = open.get(order.deliveryId());
        RejectReason reason = delivery == null || !delivery.isRunning()
                ? RejectReason.UNKNOWN_DELIVERY
                : delivery.meter(order.firstHour(), order.hours(), order.gpuHours(), possibleStartNs);
        if (reason == RejectReason.NONE) {
            changed(delivery);
        }
        return reason;
    }

    /** Ends a delivery, and pays at once all that it holds: a defaulter's money is then all in his account. */
    public RejectReason end(EndDelivery order) {
        Delivery delivery = open.get(order.deliveryId());
        if (delivery == null || !binds(delivery, order.accountId())) {
            return RejectReason.UNKNOWN_DELIVERY;
        }
        delivery.paySeller(Integer.MAX_VALUE);
        if (delivery.isRunning()) {
            delivery.end(
                    order.accountId() == delivery.sides.sellerId()
                            ? DeliveryStatus.SELLER_FAILED
                            : DeliveryStatus.BUYER_FAILED);
        }
        changed(delivery);
        return RejectReason.NONE;
    }

    /** Has a delivery pay another account until its payments reach a total. That uses up as much of the seller's allowance for the service. */
    public RejectReason assign(long deliveryId, int toAccountId, long untilPaidMicros, Holds holds, int serviceId) {
        Delivery delivery = open.get(deliveryId);
        if (delivery == null) {
            return RejectReason.UNKNOWN_DELIVERY;
        }
        if (!tables.accounts().exists(toAccountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (untilPaidMicros <= delivery.paidMicros() || delivery.assignedMicros > 0) {
            return RejectReason.INVALID_PARAMETER;
        }
        int sellerId = delivery.sides.sellerId();
        long micros = untilPaidMicros - delivery.paidMicros();
        RejectReason reason = tables.standing().isInDefault(sellerId)
                ? RejectReason.IN_DEFAULT
                : holds.useAllowance(new Holds.Key(sellerId, serviceId, delivery.currency()), micros);
        if (reason == RejectReason.NONE) {
            delivery.assigneeId = toAccountId;
            delivery.assignedMicros = micros;
        }
        return reason;
    }

    /** Pays sellers what has fallen due. */
    public void paySellers() {
        for (Delivery delivery : List.copyOf(open.values())) {
            if (delivery.paySeller(tables.today())) {
                changed(delivery);
            }
        }
    }

    private void changed(Delivery delivery) {
        delivery.tell();
        if (!delivery.isRunning() && delivery.escrowMicros() == 0) {
            open.remove(delivery.id);
        }
    }

    /** Whether any delivery still asks something of the account, or holds something for it. */
    public boolean bind(int accountId) {
        return open.values().stream().anyMatch(delivery -> binds(delivery, accountId));
    }

    /** Whether a delivery of the forward is running or still holds money. */
    public boolean areOpenIn(int instrumentId) {
        return open.values().stream().anyMatch(delivery -> delivery.forward.instrumentId() == instrumentId);
    }

    private static boolean binds(Delivery delivery, int accountId) {
        return delivery.sides.sellerId() == accountId || delivery.isRunning() && delivery.sides.buyerId() == accountId;
    }

    /** @throws IllegalStateException if the escrow account has other money than the deliveries hold */
    public void audit() {
        for (Currency currency : Currency.values()) {
            long held = open.values().stream()
                    .filter(delivery -> delivery.currency() == currency)
                    .mapToLong(Delivery::escrowMicros)
                    .sum();
            Recount.check(
                    held, tables.clearing().balanceMicros(HouseAccount.ESCROW, currency), "escrow", currency.ordinal());
        }
    }

    private void tell(CertifyCapacity row) {
        tables.events().capacityCertified(row.accountId(), row.productId(), row.gpus());
    }

    /** Tells an account's certified GPUs. @return how many events */
    public int tellOf(int accountId) {
        return capacities.tell(accountId, teller);
    }

    /** Tells a forward's terms and deliveries. @return how many events */
    public int tellOfInstrument(int instrumentId) {
        if (tables.instruments().kind(instrumentId) != PhysicalForward.KIND) {
            return 0;
        }
        ListForward row = terms.get(instrumentId);
        tables.events()
                .deliveryTermsSet(instrumentId, row.bondBps(), row.penaltyBps(), row.cureHours(), row.paymentDays());
        List<Delivery> own = open.values().stream()
                .filter(delivery -> delivery.forward.instrumentId() == instrumentId)
                .toList();
        own.forEach(Delivery::tell);
        return 1 + own.size();
    }

    /** Forgets the terms of a forward that is removed. */
    public void removeInstrument(int instrumentId) {
        terms.remove(instrumentId);
    }

    /** Writes terms, capacities and deliveries. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("deliveries");
        ClearingRows.writeAll(writer, terms.values());
        ClearingRows.writeAll(writer, capacities.all());
        writer.writeLong(lastId);
        writer.writeInt(open.size());
        open.values().forEach(delivery -> delivery.writeTo(writer));
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("deliveries");
        ClearingRows.readAll(reader, ListForward.class, this::keep);
        ClearingRows.readAll(
                reader, CertifyCapacity.class, row -> capacities.put(row.accountId(), row.productId(), row));
        lastId = reader.readLong();
        for (int left = reader.readInt(); left > 0; left--) {
            Delivery delivery = Delivery.read(reader, tables, terms);
            open.put(delivery.id, delivery);
        }
    }

    /** Writes who has bought each delivery's payments. */
    public void writeAssignmentsTo(SnapshotWriter writer) {
        for (Delivery delivery : open.values()) {
            writer.writeInt(delivery.assigneeId);
            writer.writeLong(delivery.assignedMicros);
        }
    }

    /** Reads that, after the deliveries. */
    public void readAssignmentsFrom(SnapshotReader reader) {
        for (Delivery delivery : open.values()) {
            delivery.assigneeId = reader.readInt();
            delivery.assignedMicros = reader.readLong();
        }
    }

    /** Gives later deliveries higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        lastId = Math.max(lastId, id);
    }
}
