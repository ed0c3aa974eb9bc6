package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.ProtocolVersion;
import org.calx.operations.calendar.ProductMonths;
import org.calx.operations.calendar.ProductMonths.NewMonth;
import org.calx.service.prices.OpenDays;
import org.calx.view.FreeInstrumentIds;
import org.calx.view.InstrumentView;
import org.calx.view.MarketView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;

/** The steps that a market's business date still lacks, by what the venue tells. */
public final class DaySteps {
    private final VenueMirror venue;

    public DaySteps(VenueMirror venue) {
        this.venue = venue;
    }

    /** The market goes to a phase on its business date. */
    public DayStep phase(DayStep.Kind kind, MarketView market, MarketPhase phase, Instant due) {
        int day = market.businessDay();
        return new DayStep(
                kind, market.spec, day, "", due, client -> client.setMarketPhase(market.spec.marketId(), day, phase));
    }

    /** The market takes another business date, closed. */
    public DayStep date(MarketView market, LocalDate date, Instant due) {
        int day = (int) date.toEpochDay();
        return new DayStep(
                DayStep.Kind.NEXT_DATE,
                market.spec,
                day,
                "",
                due,
                client -> client.setMarketPhase(market.spec.marketId(), day, MarketPhase.CLOSED));
    }

    /** The months of a market's products that should be listed on its date and never were. */
    public List<DayStep> list(MarketView market, Map<String, ProductMonths> products, Instant due) {
        LocalDate date = LocalDate.ofEpochDay(market.businessDay());
        FreeInstrumentIds ids = new FreeInstrumentIds(venue);
        List<DayStep> steps = new ArrayList<>();
        for (ProductView product : venue.listings().products()) {
            ProductMonths months = products.get(product.spec.code());
            if (product.market == market && months != null) {
                int before = steps.size();
                steps.addAll(list(product, months, months.on(date), index -> ids.get(before + index), due));
            }
        }
        return steps;
    }

    /**
     * Those of these months of a product that were never listed.
     *
     * @param firstId the first new instrument's id, {@link #nextInstrumentId} or above
     */
    public List<DayStep> list(
            ProductView product, ProductMonths months, List<YearMonth> wanted, int firstId, Instant due) {
        return list(product, months, wanted, index -> firstId + index, due);
    }

    private List<DayStep> list(
            ProductView product, ProductMonths months, List<YearMonth> wanted, IntUnaryOperator ids, Instant due) {
        MarketView market = product.market;
        LocalDate date = LocalDate.ofEpochDay(market.businessDay());
        List<DayStep> steps = new ArrayList<>();
        for (YearMonth month : wanted) {
            if (!isListed(product, month)) {
                int instrumentId = ids.applyAsInt(steps.size());
                InstrumentSpec contract = months.contract(
                        new NewMonth(instrumentId, product.spec, month, date, knownPriceMicros(product, month)));
                steps.add(DayStep.listing(market, contract, due));
            }
        }
        return steps;
    }

    /** Instruments that have not been settled for the market's date; those whose trading was over before it need not be. */
    public List<DayStep> settle(MarketView market, Instant due) {
        return settle(market, due, false);
    }

    /** The same, in bounded commands if the venue has them; each is due until its instrument is settled. */
    List<DayStep> settleInSteps(MarketView market, Instant due) {
        return settle(market, due, hasSteps(venue));
    }

    static boolean hasSteps(VenueMirror venue) {
        return venue.venue().protocolVersion() >= ProtocolVersion.OPEN_VENUE.number();
    }

    private List<DayStep> settle(MarketView market, Instant due, boolean inSteps) {
        int day = market.businessDay();
        return live(market)
                .filter(instrument -> !instrument.spec.kind().hasLegs())
                .filter(instrument -> instrument.settledDay() < day && instrument.spec.lastTradingDay() >= day)
                .filter(instrument -> instrument.product.parameters() != null)
                .map(instrument -> new DayStep(
                        DayStep.Kind.SETTLE,
                        market.spec,
                        day,
                        instrument.spec.symbol(),
                        due,
                        inSteps
                                ? step(instrument, day)
                                : client -> client.settleInstrument(instrument.spec.instrumentId(), day)))
                .toList();
    }

    private DayStep.Command step(InstrumentView instrument, int day) {
        return new DayStep.Repeated(
                venue.listings().holders(instrument),
                () -> instrument.settledDay() >= day,
                client -> client.stepSettlement(instrument.spec.instrumentId(), day));
    }

    /** Instruments that traded for the last time on the market's date or before; options after what they are on. */
    public List<DayStep> expire(MarketView market, Instant due) {
        int day = market.businessDay();
        return live(market)
                .filter(instrument -> instrument.spec.lastTradingDay() <= day)
                .sorted(Comparator.comparing((InstrumentView instrument) -> instrument.spec.kind()))
                .map(instrument -> new DayStep(
                        DayStep.Kind.EXPIRE,
                        market.spec,
                        day,
                        instrument.spec.symbol(),
                        due,
                        client -> client.expireInstrument(instrument.spec.instrumentId(), day)))
                .toList();
    }

    /** Whether settling has begun: the market does not open again on this date. */
    public boolean isSettling(MarketView market) {
        return venue.listings().instruments().stream()
                .anyMatch(instrument ->
                        instrument.product.market == market && instrument.settledDay() == market.businessDay());
    }

    private Stream<InstrumentView> live(MarketView market) {
        return venue.listings().live().stream().filter(instrument -> instrument.product.market == market);
    }

    private boolean isListed(ProductView product, YearMonth month) {
        return months(product).anyMatch(instrument -> monthOf(instrument).equals(month));
    }

    private Stream<InstrumentView> months(ProductView product) {
        return venue.listings().instruments().stream()
                .filter(instrument -> instrument.product == product && instrument.isWholeMonth());
    }

    private static YearMonth monthOf(InstrumentView instrument) {
        return YearMonth.from(LocalDate.ofEpochDay(instrument.spec.firstFixingDay()));
    }

    /** The id for the next instrument. The ids after it may be taken: see {@link FreeInstrumentIds}. */
    public int nextInstrumentId() {
        return new FreeInstrumentIds(venue).get(0);
    }

    /** The last price of the latest month before it, else of the index. */
    private long knownPriceMicros(ProductView product, YearMonth month) {
        return months(product)
                .filter(instrument -> monthOf(instrument).isBefore(month))
                .max(Comparator.comparing(DaySteps::monthOf))
                .map(latest -> latest.curveMark() == null
                        ? latest.markMicros()
                        : OpenDays.priceMicros(latest, latest.markMicros()))
                .orElseGet(() -> product.fixings
                        .last()
                        .map(published -> published.fixing().priceMicros())
                        .orElse(0L));
    }
}
