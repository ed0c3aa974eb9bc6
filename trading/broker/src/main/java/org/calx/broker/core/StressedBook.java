package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.margin.MonthExposure;
import org.calx.margin.OpenOrder;
import org.calx.margin.PortfolioMargin;
import org.calx.margin.internal.NetPosition;
import org.calx.model.CurvePrice;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.QuarterTerms;
import org.calx.model.Side;
import org.calx.model.YearTerms;

/** Gives a client's holdings in one product to the venue's own {@link NetPosition}, with the stress that the venue has stated. */
final class StressedBook implements NetPosition.Prices {
    private final State state;
    /** An instrument's id is its index. */
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(Market market, InstrumentSpec spec, VenueNews.Stress stress) {}

    StressedBook(State state) {
        this.state = state;
    }

    /** The stress of the first venue that states one, or null. A quarter or year has its first month's. */
    static VenueNews.Stress stress(Market market) {
        if (!market.parts.isEmpty() && market.parts.stream().allMatch(part -> stress(part.market()) != null)) {
            return stress(market.parts.getFirst().market());
        }
        for (Listing listing : market.listings) {
            if (listing.route.stresses.get(listing.contract.symbol()) instanceof VenueNews.Stress stress) {
                return stress;
            }
        }
        return null;
    }

    /**
     * What the venue would hold for an account with only these holdings.
     *
     * @param exposures in the order of the markets
     * @param scannedMicros their portfolio margin
     */
    long requiredMicros(List<Market> markets, List<MonthExposure> exposures, long scannedMicros) {
        List<VenueNews.Stress> stresses =
                markets.stream().map(StressedBook::stress).toList();
        NetPosition position = new NetPosition(this);
        position.begin(this::range, stresses.stream().anyMatch(stress -> stress != null && stress.canBeNegative()));
        int stressed = 0;
        for (int i = 0; i < markets.size(); i++) {
            if (stresses.get(i) instanceof VenueNews.Stress stress && state.markets.containsKey(stress.future())) {
                MonthExposure held = exposures.get(i);
                position.add(
                        id(markets.get(i), stress), held.positionLots(), lots(held, Side.BUY), lots(held, Side.SELL));
                stressed++;
            }
        }
        long micros =
                stressed == 0 ? 0 : position.requiredMicros(scannedMicros, PortfolioMargin.atOnceMicros(exposures));
        // The largest loss of a part of the book is no limit for all of it.
        return stressed == markets.size() ? micros : stressed == 0 ? scannedMicros : Math.max(micros, scannedMicros);
    }

    private static long lots(MonthExposure held, Side side) {
        return held.orders().stream()
                .filter(order -> order.side() == side)
                .mapToLong(OpenOrder::lots)
                .sum();
    }

    private int id(Market market, VenueNews.Stress stress) {
        for (Entry entry : entries) {
            if (entry.market() == market) {
                return entry.spec().instrumentId();
            }
        }
        OptionTerms option = market.isOption()
                ? new OptionTerms(
                        id(state.market(stress.future()), stress),
                        market.series.kind() == Series.Kind.CALL ? OptionType.CALL : OptionType.PUT,
                        market.series.strikeMicros())
                : null;
        int[] ids = market.parts.stream()
                .mapToInt(part -> id(part.market(), stress(part.market())))
                .toArray();
        QuarterTerms quarter = ids.length == 3 ? new QuarterTerms(ids[0], ids[1], ids[2]) : null;
        YearTerms year = ids.length == 4 ? new YearTerms(ids[0], ids[1], ids[2], ids[3]) : null;
        int id = entries.size();
        int units = Math.toIntExact(market.instrument().unitsPerLot());
        // The stated stress has already taken the month's days into account.
        InstrumentSpec spec =
                new InstrumentSpec(id, market.name(), 0, 0, 0, 0, units, 0, option, quarter, year, null, null, null);
        entries.add(new Entry(market, spec, stress));
        return id;
    }

    private NetPosition.Range range(int futureId) {
        VenueNews.Stress stress = entries.get(futureId).stress();
        long priceMicros = valuationMicros(futureId);
        return new NetPosition.Range(priceMicros - stress.fallMicros(), priceMicros + stress.riseMicros());
    }

    @Override
    public InstrumentSpec spec(int instrumentId) {
        return entries.get(instrumentId).spec();
    }

    @Override
    public long valuationMicros(int instrumentId) {
        return entries.get(instrumentId).market().markMicros;
    }

    @Override
    public CurvePrice mark(int futureId) {
        return null;
    }

    @Override
    public long impliedMicros(int futureId) {
        return valuationMicros(futureId);
    }

    @Override
    public int fixedDays(int futureId) {
        return 0;
    }

    @Override
    public boolean endsEarly(int instrumentId) {
        Market market = entries.get(instrumentId).market();
        return market.isOption() && !market.series.exercisedInto().isEmpty();
    }
}
