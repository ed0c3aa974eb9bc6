package org.calx.acceptance.simulator.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.calx.acceptance.simulator.world.Chance;
import org.calx.api.client.CommandOutcome;
import org.calx.model.ClearingOrder;
import org.calx.model.ClearingOrder.AssignAccount;
import org.calx.model.ClearingOrder.CallBackstops;
import org.calx.model.ClearingOrder.CertifyCapacity;
import org.calx.model.ClearingOrder.EndDelivery;
import org.calx.model.ClearingOrder.ForceReduction;
import org.calx.model.ClearingOrder.ListForward;
import org.calx.model.ClearingOrder.ListFutureOption;
import org.calx.model.ClearingOrder.MeterDelivery;
import org.calx.model.ClearingOrder.SetHedger;
import org.calx.model.ClearingOrder.SetPaymentTerm;
import org.calx.model.ClearingOrder.TearUp;
import org.calx.model.Currency;
import org.calx.model.ExerciseStyle;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketGuards;
import org.calx.model.OptionType;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;

/** Operators who give accounts to members, list what is exercised or delivered, meter deliveries, and end positions outside the book. */
final class HouseLoad {
    private static final long USD = Currency.MICROS;
    private static final int MEMBERS = 4;
    private static final int HOURS = 24;
    private static final int GPUS_PER_LOT = 10;
    private static final int FORWARD_PRODUCT = 2;

    /** How many deliveries are looked for after an expiry. */
    private static final int SOUGHT = 12;

    /** How often a side of one is guessed. */
    private static final int GUESSES = 5;

    private final Calendar calendar;
    private final Chance chance;
    private final Deque<Request> following = new ArrayDeque<>();
    private long lastDelivery;

    HouseLoad(Calendar calendar, Chance chance) {
        this.calendar = calendar;
        this.chance = chance;
    }

    /** The member that an account is given to, if to any. */
    static int memberOf(int accountId) {
        return Math.floorMod(accountId - 1, MEMBERS) + 1;
    }

    /** Members with most of the other accounts, and something of the rest. */
    List<Request> begin() {
        List<Request> orders = new ArrayList<>();
        for (int accountId = MEMBERS + 1; accountId <= Calendar.ACCOUNTS; accountId++) {
            orders.add(chance.perMille(650) ? assign(accountId, memberOf(accountId)) : next(accountId));
            orders.add(next(accountId));
        }
        return orders;
    }

    private Request assign(int accountId, int memberId) {
        return order(
                new AssignAccount(accountId, memberId, chance.of(Segregation.values()), chance.between(0, 200) * USD));
    }

    /** Terms of an account or a product. */
    Request next(int accountId) {
        int productId = chance.between(1, Calendar.PRODUCTS);
        return switch (chance.below(8)) {
            case 0 -> assign(accountId, chance.between(1, MEMBERS + 1));
            case 1 -> order(new SetPaymentTerm(productId, chance.of(0, 1, 2, 31)));
            case 2, 3, 4 -> order(new SetHedger(accountId, productId, chance.perMille(800)));
            default -> order(new CertifyCapacity(accountId, FORWARD_PRODUCT, chance.between(0, 40)));
        };
    }

    /** A forward, and an option into a future, which end on a date: each with what lists it, that future first. */
    Map<InstrumentSpec, Request> contracts(int lastDay) {
        InstrumentSpec future = calendar.after(lastDay, Calendar.WITH_OPTIONS, lastDay + 1, Calendar.UNITS_PER_LOT);
        InstrumentSpec forward = calendar.after(lastDay, FORWARD_PRODUCT, lastDay, HOURS * GPUS_PER_LOT);
        InstrumentSpec option = calendar.option(future, chance.of(OptionType.CALL, OptionType.PUT), lastDay);
        Map<InstrumentSpec, Request> listings = new LinkedHashMap<>();
        listings.put(future, new Request.ListInstrument(future));
        listings.put(forward, list(forward));
        listings.put(
                option,
                order(new ListFutureOption(
                        option.instrumentId(),
                        future.instrumentId(),
                        option.option().type(),
                        option.option().strikeMicros(),
                        chance.perMille(800) ? ExerciseStyle.AMERICAN : ExerciseStyle.EUROPEAN,
                        lastDay,
                        option.referencePriceMicros(),
                        option.symbol())));
        return listings;
    }

    private Request list(InstrumentSpec forward) {
        return order(new ListForward(
                forward.instrumentId(),
                forward.productId(),
                forward.firstFixingDay(),
                forward.lastFixingDay(),
                forward.lastTradingDay(),
                forward.unitsPerLot(),
                forward.referencePriceMicros(),
                chance.between(0, 3_000),
                chance.between(0, 3_000),
                chance.between(0, 4),
                chance.between(0, 30),
                forward.symbol()));
    }

    /** At the close: daily limits of one tick, at which some orders then stand; whatever does is reduced; usual guards again. */
    List<Request> reductions(RuleLoad rules) {
        List<Request> orders = new ArrayList<>();
        for (int productId = 1; productId <= Calendar.PRODUCTS; productId++) {
            orders.add(
                    new Request.SetGuards(MarketGuards.none(productId).withDailyLimits(chance.between(1, 39), 0, 0)));
            for (InstrumentSpec spec : calendar.live()) {
                if (spec.productId() == productId && !spec.isOption()) {
                    orders.add(order(new ForceReduction(spec.instrumentId(), chance.between(0, 20))));
                }
            }
            orders.add(rules.guards(productId));
        }
        return orders;
    }

    /** After expiries: the first hour of the deliveries that there may be. */
    List<Request> meters() {
        return LongStream.rangeClosed(lastDelivery + 1, lastDelivery + SOUGHT)
                .mapToObj(id -> meter(id, 0, 0))
                .toList();
    }

    /** @param cure GPU-hours besides, which are refused where none are missing */
    private Request meter(long deliveryId, int hour, int cure) {
        int gpuHours = chance.perMille(600) ? GPUS_PER_LOT : chance.between(0, GPUS_PER_LOT);
        return order(new MeterDelivery(deliveryId, hour, gpuHours + cure));
    }

    /** What follows from answers, beside the day's steps; null for nothing. */
    Request following() {
        return following.poll();
    }

    /** Commands overtake each other, so an hour is sent when the one before is booked. Every other delivery is given up early. */
    void onAnswer(Request request, CommandOutcome outcome) {
        if (request instanceof Request.OfHouse && outcome.accepted()) {
            calendar.beginMembers();
        }
        if (!(request instanceof Request.OfHouse(MeterDelivery reading))) {
            return;
        }
        long id = reading.deliveryId();
        int hour = reading.hour();
        if (outcome.reason() == RejectReason.QUANTITY_TOO_LARGE) {
            following.add(meter(id, hour, 0));
        } else if (outcome.accepted() && id % 2 == 0 && hour == 2) {
            for (int guess = 0; guess < GUESSES; guess++) {
                following.add(order(new EndDelivery(id, chance.between(1, Calendar.ACCOUNTS))));
            }
        } else if (outcome.accepted()) {
            lastDelivery = Math.max(lastDelivery, id);
            following.add(meter(id, hour + 1, chance.of(0, 0, 0, 3)));
        }
    }

    /** What ends a defaulter's positions and latest deliveries where the book does not. */
    List<Request> closeOuts(int accountId) {
        List<Request> orders = new ArrayList<>();
        for (InstrumentSpec spec : calendar.live()) {
            if (chance.perMille(500)) {
                orders.add(order(new CallBackstops(accountId, spec.instrumentId(), chance.between(200, 600))));
            }
            orders.add(order(new TearUp(accountId, spec.instrumentId())));
        }
        for (long id = Math.max(1, lastDelivery - 4); id <= lastDelivery; id++) {
            orders.add(order(new EndDelivery(id, accountId)));
        }
        return orders;
    }

    private static Request order(ClearingOrder order) {
        return new Request.OfHouse(order);
    }
}
