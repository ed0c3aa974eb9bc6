package org.calx.maker.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Quote;
import org.calx.model.Side;
import org.calx.risk.internal.house.HouseBook;
import org.calx.risk.internal.house.Strips;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.ProductView;
import org.calx.view.duty.DutyDay;

/** Shares the house's capital among its month futures, and lays out each month's quotes rung by rung. It survives if all fill at once. */
final class HouseLadders {
    /** A month that has used its share still shows this part of a rung, and is refilled from the others' shares. */
    private static final int REFILL_DIVISOR = 4;

    record Step(long priceTicks, long lots) {
        static final Step NONE = new Step(0, 0);
    }

    private final HouseBook book;
    private final AccountView account;
    private final HousePrices prices;
    private final WaitingOrders waiting;
    private final Map<Integer, DutyDay> duties;

    /** The position, long or short, that each month's quotes may lead to. */
    private final Map<InstrumentView, Long> reachLots = new HashMap<>();

    private final Map<ProductView, Long> productMicros = new HashMap<>();
    private long usedMicros;
    private long slopeLossMicros;

    HouseLadders(
            HouseBook book,
            AccountView account,
            HousePrices prices,
            Map<Integer, DutyDay> duties,
            WaitingOrders waiting) {
        this.waiting = waiting;
        this.book = book;
        this.account = account;
        this.prices = prices;
        this.duties = duties;
    }

    /** Sets capital aside for each future's smallest quote. Call it first. */
    void reserveMinimum(List<InstrumentView> futures) {
        futures.forEach(future -> reachLots.put(future, heldLots(future)));
        futures.forEach(future -> extend(future, heldLots(future) + refillLots(future), HouseBook.WORKING_PERCENT));
    }

    /** Adds the quotes of these futures to the price levels. Where capital runs out, the first futures get it. */
    void quote(List<InstrumentView> futures, List<Map<Integer, Quote>> levels) {
        for (int rungs = 1; rungs <= HouseBook.RUNGS; rungs++) {
            for (InstrumentView future : futures) {
                extend(future, rungs * book.rungLots(future), HouseBook.WORKING_PERCENT);
            }
        }
        for (InstrumentView future : futures) {
            boolean isReserve = reachLots.get(future) == heldLots(future);
            if (isReserve) {
                extend(future, heldLots(future) + refillLots(future), HouseBook.MAX_PERCENT);
            }
            List<Step> bids = steps(future, Side.BUY, isReserve);
            List<Step> asks = steps(future, Side.SELL, isReserve);
            int id = future.spec.instrumentId();
            for (int level = 0; level < levels.size(); level++) {
                Step bid = bids.get(level);
                Step ask = asks.get(level);
                levels.get(level)
                        .put(
                                id,
                                new Quote(
                                        id,
                                        bid.priceTicks,
                                        bid.lots,
                                        Math.max(ask.priceTicks, bid.priceTicks + 1),
                                        ask.lots));
            }
        }
    }

    private long heldLots(InstrumentView future) {
        return Math.abs(account.position(future).lots());
    }

    private long owedLots(InstrumentView future) {
        DutyDay duty = duties.get(future.spec.instrumentId());
        return duty == null ? 1 : duty.terms.minimumLots();
    }

    long refillLots(InstrumentView future) {
        return Math.max(owedLots(future), book.rungLots(future) / REFILL_DIVISOR);
    }

    /** Raises a month's reach towards a position, as far as a percentage of the cash and the limit on the slope's risk allow. */
    private void extend(InstrumentView future, long wantedLots, int percent) {
        reachLots.merge(future, reserve(List.of(future), wantedLots - reachLots.get(future), percent), Long::sum);
    }

    /** Sets capital aside for up to so many lots in each of these months of one product, and returns their number. */
    long reserve(List<InstrumentView> months, long wantedLots, int percent) {
        ProductView product = months.getFirst().product;
        long lotMicros = 0;
        long lotSlopeMicros = 0;
        for (InstrumentView month : months) {
            lotMicros += book.lotMicros(month);
            lotSlopeMicros += book.slopeLossMicros(month);
        }
        long roomMicros = Math.min(
                book.roomMicros(percent) - usedMicros,
                book.roomMicros(percent, product) - productMicros.getOrDefault(product, 0L));
        long lots = Math.min(wantedLots, roomMicros / lotMicros);
        if (lotSlopeMicros > 0) {
            lots = Math.min(lots, (book.slopeRoomMicros() - slopeLossMicros) / lotSlopeMicros);
        }
        if (lots <= 0) {
            return 0;
        }
        usedMicros += lots * lotMicros;
        productMicros.merge(product, lots * lotMicros, Long::sum);
        slopeLossMicros += lots * lotSlopeMicros;
        return lots;
    }

    /** Lots that close the position join the first rung, so a customer can always trade back. While large orders wait, few others do. */
    private List<Step> steps(InstrumentView future, Side side, boolean isReserve) {
        long heldLots = side.sign() * account.position(future).lots();
        boolean onlyCloses = isReserve && heldLots < 0;
        long leftLots = Math.min(
                onlyCloses ? -heldLots : reachLots.get(future) - heldLots,
                HouseBook.allowedLots(
                        future.product, side, account.position(future).lots()));
        long inventoryLots = side.sign() * book.inventoryLots(future);
        long rungLots = book.rungLots(future);
        long smallLots = book.mustWait(future.product)
                ? Math.max(0, side.sign() * waiting.baseLots(future))
                        + refillLots(future)
                        - side.sign() * Strips.netLots(account, future)
                : Long.MAX_VALUE;
        List<Step> steps = new ArrayList<>();
        while (steps.size() < HouseBook.RUNGS) {
            long rung = Math.max(0, inventoryLots) / rungLots;
            long lots = Math.min(
                    Math.min(leftLots, future.product.parameters().maxOrderLots()),
                    Math.max(owedLots(future), (rung + 1) * rungLots - inventoryLots));
            long skewBps = isReserve && !onlyCloses ? HouseBook.MAX_SKEW_BPS : HouseBook.skewBps(rung);
            long ticks = priceTicks(future, side, skewBps, steps.isEmpty());
            if (smallLots > 0) {
                lots = Math.min(lots, smallLots);
                smallLots -= lots;
            } else {
                lots = Math.min(leftLots, future.product.parameters().maxOrderLots());
                long valueTicks = prices.valueTicks(future, side);
                long distanceTicks = Math.ceilDiv(valueTicks * HouseBook.NO_WAIT_BPS, HouseBook.WHOLE_BPS);
                ticks = valueTicks - side.sign() * Math.max(Math.abs(ticks - valueTicks), distanceTicks);
                ticks = HousePrices.round(future, side, ticks);
            }
            steps.add(lots > 0 && isAllowed(future, ticks) ? new Step(ticks, lots) : Step.NONE);
            leftLots -= lots;
            inventoryLots += lots;
        }
        return steps;
    }

    private long priceTicks(InstrumentView future, Side side, long skewBps, boolean isBest) {
        long valueTicks = prices.valueTicks(future, side);
        long distanceTicks = HousePrices.halfSpreadTicks(future)
                + valueTicks * (skewBps + HouseBook.termBps(future)) / HouseBook.WHOLE_BPS;
        DutyDay duty = isBest ? duties.get(future.spec.instrumentId()) : null;
        long ticks = valueTicks - side.sign() * prices.owedHalfTicks(future, duty, distanceTicks);
        // The distance is rounded down, or the quote could break an obligation.
        return HousePrices.round(future, side.opposite(), ticks);
    }

    static boolean isAllowed(InstrumentView future, long ticks) {
        ExchangeEvent.DailyLimitsSet limits = future.limits();
        return ticks > 0
                && (limits == null
                        || limits.highestTicks() == 0
                        || ticks >= limits.lowestTicks() && ticks <= limits.highestTicks());
    }
}
