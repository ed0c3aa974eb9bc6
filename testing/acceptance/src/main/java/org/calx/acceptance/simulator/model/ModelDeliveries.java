package org.calx.acceptance.simulator.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.CapacityCertified;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.api.event.ExchangeEvent.DeliveryTermsSet;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.model.ClearingOrder.EndDelivery;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.MeterDelivery;
import org.calx.model.DeliveryStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/** Forwards, certified GPUs, and which buyer gets which seller, as {@code docs/rulebook/delivery.md} has it. */
final class ModelDeliveries {
    private final ModelState state;
    private final ModelOperator operator;
    private final Map<Integer, ListForward> forwards = new TreeMap<>();
    private final Map<List<Integer>, Long> certifiedGpus = new HashMap<>();
    private final Map<Long, ModelDelivery> deliveries = new TreeMap<>();

    ModelDeliveries(ModelState state, ModelOperator operator) {
        this.state = state;
        this.operator = operator;
    }

    RejectReason list(ListForward order) {
        RejectReason reason = operator.list(new Request.ListInstrument(new InstrumentSpec(
                order.instrumentId(),
                order.symbol(),
                order.productId(),
                order.firstDay(),
                order.lastDay(),
                order.lastTradingDay(),
                order.unitsPerLot(),
                order.referencePriceMicros())));
        if (reason == RejectReason.NONE) {
            forwards.put(order.instrumentId(), order);
            state.instruments.get(order.instrumentId()).isForward = true;
            state.say(row(order));
        }
        return reason;
    }

    private static DeliveryTermsSet row(ListForward terms) {
        return new DeliveryTermsSet(
                terms.instrumentId(), terms.bondBps(), terms.penaltyBps(), terms.cureHours(), terms.paymentDays());
    }

    RejectReason certify(CertifyCapacity order) {
        certifiedGpus.put(List.of(order.accountId(), order.productId()), order.gpus());
        state.say(new CapacityCertified(order.accountId(), order.productId(), order.gpus()));
        return RejectReason.NONE;
    }

    /** An instrument ends: a forward's lots are lined up on each side, the largest holder's first, and meet those across. */
    void allocate(ModelInstrument instrument) {
        if (!instrument.isForward) {
            return;
        }
        List<Integer> buyers = line(instrument, 1);
        List<Integer> sellers = line(instrument, -1);
        Map<List<Integer>, Long> pairs = new LinkedHashMap<>();
        for (int lot = 0; lot < buyers.size(); lot++) {
            pairs.merge(List.of(buyers.get(lot), sellers.get(lot)), 1L, Long::sum);
        }
        pairs.forEach((pair, lots) ->
                begin(forwards.get(instrument.spec.instrumentId()), pair.getFirst(), pair.getLast(), lots));
    }

    private static List<Integer> line(ModelInstrument instrument, int sign) {
        return ModelMoves.holders(instrument, sign).entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .flatMap(held -> Collections.nCopies(held.getValue().intValue(), held.getKey()).stream())
                .toList();
    }

    private void begin(ListForward terms, int buyerId, int sellerId, long lots) {
        long pledged = deliveries.values().stream()
                .filter(other -> other.sellerId == sellerId && other.terms.firstDay() == terms.firstDay())
                .mapToLong(other -> other.pledgedGpus)
                .sum();
        long free = certifiedGpus.getOrDefault(List.of(sellerId, terms.productId()), 0L) - pledged;
        long id = deliveries.size() + 1L;
        deliveries.put(id, new ModelDelivery(state, terms, id, buyerId, sellerId, lots, free));
        state.say(deliveries.get(id).row());
    }

    RejectReason meter(MeterDelivery order) {
        ModelDelivery delivery = deliveries.get(order.deliveryId());
        if (delivery == null || delivery.status != DeliveryStatus.RUNNING) {
            return RejectReason.UNKNOWN_DELIVERY;
        }
        RejectReason reason = delivery.meter(order.hour(), order.gpuHours());
        state.say(reason == RejectReason.NONE ? delivery.row() : null);
        return reason;
    }

    RejectReason end(EndDelivery order) {
        ModelDelivery delivery = deliveries.get(order.deliveryId());
        if (delivery == null || !delivery.binds(order.accountId())) {
            return RejectReason.UNKNOWN_DELIVERY;
        }
        delivery.paySeller(true);
        if (delivery.status == DeliveryStatus.RUNNING) {
            delivery.end(
                    order.accountId() == delivery.sellerId
                            ? DeliveryStatus.SELLER_FAILED
                            : DeliveryStatus.BUYER_FAILED);
        }
        state.say(delivery.row());
        return RejectReason.NONE;
    }

    boolean bind(int accountId) {
        return deliveries.values().stream().anyMatch(delivery -> delivery.binds(accountId));
    }

    boolean isTrue(ExchangeEvent row) {
        return switch (row) {
            case CapacityCertified r -> certifiedGpus.get(List.of(r.accountId(), r.productId())) == r.gpus();
            case DeliveryTermsSet r -> r.equals(row(forwards.get(r.instrumentId())));
            case DeliveryChanged r -> r.equals(deliveries.get(r.deliveryId()).row());
            default -> false;
        };
    }

    void remove(int instrumentId) {
        forwards.remove(instrumentId);
    }

    boolean areOpenIn(int instrumentId) {
        return deliveries.values().stream()
                .anyMatch(
                        delivery -> delivery.terms.instrumentId() == instrumentId && delivery.binds(delivery.sellerId));
    }
}
