package org.calx.maker.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.calx.maker.internal.HouseLadders.Step;
import org.calx.model.Quote;
import org.calx.model.Side;
import org.calx.risk.internal.house.HouseBook;
import org.calx.risk.internal.house.Strips;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;
import org.jspecify.annotations.NullMarked;

/** Quotes each quarter and year whose months the house quotes, at the mean of their best prices. */
@NullMarked
final class HouseStrips {
    /** A month's quarter and year together take as much capital as its smallest quote. */
    private static final int STRIPS_PER_MONTH = 2;

    private record Strip(InstrumentView future, List<InstrumentView> months, long openingLots) {}

    private final AccountView account;
    private final List<Strip> strips = new ArrayList<>();

    /** Reserves their capital, which the months' rungs would otherwise use up. */
    HouseStrips(VenueMirror venue, HouseLadders ladders, AccountView account, List<InstrumentView> quotedMonths) {
        this.account = account;
        for (InstrumentView future : venue.listings().live()) {
            if (Strips.isStrip(future) && future.spec.lastTradingDay() >= future.product.market.businessDay()) {
                List<InstrumentView> months = quotedMonths.stream()
                        .filter(month -> Strips.contains(future, month))
                        .toList();
                long units = months.stream()
                        .mapToLong(month -> month.spec.unitsPerLot())
                        .sum();
                if (units == future.spec.unitsPerLot() && HousePrices.isQuotable(future, venue.logNowNs())) {
                    long lots = Math.ceilDiv(ladders.refillLots(months.getFirst()), STRIPS_PER_MONTH);
                    strips.add(new Strip(future, months, ladders.reserve(months, lots, HouseBook.WORKING_PERCENT)));
                }
            }
        }
    }

    /** Adds the strips to the best price level, which has their months. */
    void quote(Map<Integer, Quote> best) {
        for (Strip strip : strips) {
            Step bid = step(strip, Side.BUY, best);
            Step ask = step(strip, Side.SELL, best);
            int id = strip.future().spec.instrumentId();
            best.put(
                    id,
                    new Quote(
                            id,
                            bid.priceTicks(),
                            bid.lots(),
                            Math.max(ask.priceTicks(), bid.priceTicks() + 1),
                            ask.lots()));
        }
    }

    private Step step(Strip strip, Side side, Map<Integer, Quote> best) {
        InstrumentView future = strip.future();
        long lots = strip.openingLots()
                + Math.max(0, -side.sign() * account.position(future).lots());
        long costTicks = 0;
        for (InstrumentView month : strip.months()) {
            Quote quote = Objects.requireNonNull(best.get(month.spec.instrumentId()));
            lots = Math.min(lots, side == Side.BUY ? quote.bidLots() : quote.askLots());
            lots = Math.min(lots, HouseBook.allowedLots(month.product, side, Strips.netLots(account, month)));
            costTicks += (side == Side.BUY ? quote.bidTicks() : quote.askTicks()) * month.spec.unitsPerLot();
        }
        int units = future.spec.unitsPerLot();
        long ticks = HousePrices.round(future, side, side.sign() * Math.floorDiv(side.sign() * costTicks, units));
        return lots > 0 && HouseLadders.isAllowed(future, ticks) ? new Step(ticks, lots) : Step.NONE;
    }
}
