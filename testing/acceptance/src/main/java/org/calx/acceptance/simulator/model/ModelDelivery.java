package org.calx.acceptance.simulator.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.LongStream;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;
import org.calx.model.Fixing;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/** What one seller owes one buyer on a forward's single day, as {@code docs/rulebook/delivery.md} has it: a shortfall is kept GPU-hour by GPU-hour. */
final class ModelDelivery {
    private static final int HOURS = 24;
    private static final int ESCROW = -10;
    private static final int WHOLE_BPS = 10_000;
    private static final long HOUR_NS = 3_600_000_000_000L;

    final int buyerId;
    final int sellerId;
    final ListForward terms;
    DeliveryStatus status = DeliveryStatus.RUNNING;
    long pledgedGpus;
    private final ModelState state;
    private final long id;
    private final long gpus;
    private final long priceMicros;

    /** The hour of each GPU-hour that is missing, the oldest first. */
    private final Deque<Integer> missing = new ArrayDeque<>();

    private int metered;
    private long delivered;
    private long failed;
    private long ofBuyerMicros;
    private long ofSellerMicros;
    private long earnedMicros;

    /** Takes bonds and the day's price. @param certifiedGpus those of the seller that stand for nothing else */
    ModelDelivery(
            ModelState state, ListForward terms, long id, int buyerId, int sellerId, long lots, long certifiedGpus) {
        this.state = state;
        this.terms = terms;
        this.id = id;
        this.buyerId = buyerId;
        this.sellerId = sellerId;
        gpus = lots * terms.unitsPerLot() / HOURS;
        priceMicros = state.instruments.get(terms.instrumentId()).settlementMicros;
        pledgedGpus = Math.clamp(certifiedGpus, 0, gpus);
        ofBuyerMicros = part(gpus * HOURS, terms.bondBps()) + gpus * HOURS * priceMicros;
        ofSellerMicros = part((gpus - pledgedGpus) * HOURS, terms.bondBps());
        pay(JournalKind.ESCROW, buyerId, ESCROW, ofBuyerMicros);
        pay(JournalKind.ESCROW, sellerId, ESCROW, ofSellerMicros);
    }

    RejectReason meter(int hour, long gpuHours) {
        if (hour != metered) {
            return RejectReason.HOUR_NOT_NEXT;
        }
        if (state.nowNs < ((long) terms.firstDay() * HOURS + hour + 1) * HOUR_NS) {
            return RejectReason.HOUR_NOT_OVER;
        }
        if (gpuHours > gpus + missing.size()) {
            return RejectReason.QUANTITY_TOO_LARGE;
        }
        metered++;
        delivered += gpuHours;
        ofBuyerMicros -= gpuHours * priceMicros;
        earnedMicros += gpuHours * priceMicros;
        LongStream.range(gpus, gpuHours).forEach(_ -> missing.removeFirst());
        LongStream.range(gpuHours, gpus).forEach(_ -> missing.addLast(hour));
        buyIn(hour - terms.cureHours());
        paySeller(false);
        if (metered == HOURS) {
            end(DeliveryStatus.METERED);
        }
        return RejectReason.NONE;
    }

    /** What is missing of this hour and earlier ones. */
    private void buyIn(int hour) {
        int before = missing.size();
        missing.removeIf(since -> since <= hour);
        damages(sellerId, buyerId, before - missing.size());
    }

    void end(DeliveryStatus how) {
        status = how;
        pay(JournalKind.ESCROW, ESCROW, buyerId, ofBuyerMicros);
        pay(JournalKind.ESCROW, ESCROW, sellerId, ofSellerMicros);
        ofBuyerMicros = 0;
        ofSellerMicros = 0;
        pledgedGpus = 0;
        buyIn(HOURS);
        boolean bySeller = how == DeliveryStatus.SELLER_FAILED;
        damages(bySeller ? sellerId : buyerId, bySeller ? buyerId : sellerId, gpus * (HOURS - metered));
    }

    private void damages(int payerId, int otherId, long gpuHours) {
        long indexMicros = state.products.get(terms.productId()).fixings.values().stream()
                .mapToLong(Fixing::priceMicros)
                .reduce(priceMicros, (_, later) -> later);
        long loss = payerId == sellerId ? indexMicros - priceMicros : priceMicros - indexMicros;
        failed += gpuHours;
        pay(
                JournalKind.DELIVERY_DAMAGES,
                payerId,
                otherId,
                gpuHours * Math.max(0, loss) + part(gpuHours, terms.penaltyBps()));
    }

    /** A world is over within one day of its clock: nothing falls due by waiting. @param atOnce also before the day of payment */
    void paySeller(boolean atOnce) {
        boolean isDue = atOnce || state.nowNs / HOUR_NS / HOURS >= terms.firstDay() + terms.paymentDays();
        long micros = isDue ? earnedMicros : 0;
        earnedMicros -= micros;
        pay(JournalKind.DELIVERY_PAYMENT, ESCROW, sellerId, micros);
    }

    private long part(long gpuHours, int bps) {
        return Math.ceilDiv(gpuHours * priceMicros * bps, WHOLE_BPS);
    }

    private void pay(JournalKind kind, int fromId, int toId, long micros) {
        state.say(state.money.move(kind, fromId, toId, Currency.USD, micros));
    }

    /** Whether it still asks something of the account, or holds something for it. */
    boolean binds(int accountId) {
        return status == DeliveryStatus.RUNNING
                ? accountId == buyerId || accountId == sellerId
                : accountId == sellerId && earnedMicros != 0;
    }

    DeliveryChanged row() {
        return new DeliveryChanged(
                id,
                terms.instrumentId(),
                buyerId,
                sellerId,
                gpus,
                priceMicros,
                metered,
                delivered,
                missing.size(),
                failed,
                ofBuyerMicros + ofSellerMicros + earnedMicros,
                status);
    }
}
