package org.calx.operations.manual;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.model.MarketPhase;
import org.calx.operations.OperatorError;
import org.calx.operations.calendar.ProductMonths;
import org.calx.operations.day.DayStep;
import org.calx.operations.day.DaySteps;
import org.calx.operations.day.PerpetualSteps;
import org.calx.operations.manual.OperatorClient.Carried;
import org.calx.view.Listings;
import org.calx.view.MarketView;
import org.calx.view.ProductView;

/** The day's steps, ordered one by one. What has been done for the date is left as it is, so each may be ordered again. */
public final class ManualDay {
    private static final Instant NOW = Instant.EPOCH;

    private final OperatorClient operator;
    private final DaySteps steps;
    private final PerpetualSteps perpetuals;

    public ManualDay(OperatorClient operator) {
        this.operator = operator;
        steps = new DaySteps(operator.venue());
        perpetuals = new PerpetualSteps(operator.venue());
    }

    /** The market with this code, or all for null. @throws OperatorError if there is none */
    public Collection<MarketView> markets(String code) {
        Collection<MarketView> all = listings().markets();
        if (code == null) {
            return all;
        }
        return List.of(listings()
                .marketByCode(code)
                .orElseThrow(() -> unknown(
                        "market",
                        code,
                        all.stream().map(market -> market.spec.code()).toList())));
    }

    /** The product with this code. @throws OperatorError if there is none */
    public ProductView product(String code) {
        return listings()
                .productByCode(code)
                .orElseThrow(() -> unknown(
                        "product",
                        code,
                        listings().products().stream()
                                .map(product -> product.spec.code())
                                .toList()));
    }

    /**
     * Moves markets; one that is there already stays.
     *
     * @param date their business date or a later one, with which a new day begins; null for the present one
     */
    public Carried phase(Collection<MarketView> markets, MarketPhase phase, LocalDate date) {
        for (MarketView market : markets) {
            int day = date == null ? market.businessDay() : (int) date.toEpochDay();
            if (market.phase() != phase || market.businessDay() != day) {
                operator.send(
                        market.spec.code() + " " + LocalDate.ofEpochDay(day),
                        operator.client().setMarketPhase(market.spec.marketId(), day, phase));
            }
        }
        return operator.finish();
    }

    /** Settles for their markets' dates what has not been settled. @param symbol one instrument alone, or null */
    public Carried settle(Collection<MarketView> markets, String symbol) {
        return each(markets, symbol, market -> steps.settle(market, NOW));
    }

    /** Has the holders of settled perpetuals pay the funding of their markets' dates. @param symbol as for {@link #settle} */
    public Carried fund(Collection<MarketView> markets, String symbol) {
        return each(markets, symbol, market -> perpetuals.fund(market, NOW));
    }

    /** Settles finally what traded for the last time on its market's date or before. @param symbol as for {@link #settle} */
    public Carried expire(Collection<MarketView> markets, String symbol) {
        return each(markets, symbol, market -> steps.expire(market, NOW));
    }

    /** Lists the months that a calendar has on the markets' dates. */
    public Carried list(Collection<MarketView> markets, Map<String, ProductMonths> products) {
        return each(markets, null, market -> steps.list(market, products, NOW));
    }

    /** Units of a lot that all months of a product have; 0 if they differ, or there are none. */
    public int unitsOf(ProductView product) {
        int[] units = listings().instruments().stream()
                .filter(instrument -> instrument.product == product && instrument.isWholeMonth())
                .mapToInt(instrument -> instrument.spec.unitsPerLot())
                .distinct()
                .toArray();
        return units.length == 1 ? units[0] : 0;
    }

    /** Lists one month of a product. */
    public Carried list(ProductView product, ProductMonths terms, YearMonth month) {
        return send(steps.list(product, terms, List.of(month), steps.nextInstrumentId(), NOW));
    }

    /** What is to be done on a market. */
    private interface Lacking {
        List<DayStep> of(MarketView market);
    }

    private Carried each(Collection<MarketView> markets, String symbol, Lacking lacking) {
        if (symbol != null && listings().bySymbol(symbol).isEmpty()) {
            throw new OperatorError(OperatorError.Kind.UNKNOWN, "there is no instrument " + symbol);
        }
        List<DayStep> wanted = new ArrayList<>();
        for (MarketView market : markets) {
            for (DayStep step : lacking.of(market)) {
                if (Optional.ofNullable(symbol).orElse(step.subject()).equals(step.subject())) {
                    wanted.add(step);
                }
            }
        }
        return send(wanted);
    }

    private Carried send(List<DayStep> wanted) {
        wanted.forEach(step -> operator.send(step.name(), step.command().send(operator.client())));
        return operator.finish();
    }

    private Listings listings() {
        return operator.venue().listings();
    }

    private static OperatorError unknown(String what, String code, List<String> known) {
        return new OperatorError(
                OperatorError.Kind.UNKNOWN,
                "there is no " + what + " " + code + "; there are " + String.join(", ", known));
    }
}
