package org.calx.analytics.internal.book;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.analytics.internal.book.BookEntry.ContractType;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionType;
import org.calx.model.PayoffTerms;
import org.calx.model.internal.CappedTerms;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;

/**
 * A position on the exchange as it was last seen. The book keeps it, because the exchange forgets it at expiry.
 *
 * @param terms the swap, cap or floor that pays as its open lots do
 * @param closedMicros the result of its closed lots, less the premium of open options
 * @param openMicros what the open lots are worth at their mark
 * @param settlesOnMean whether it ends in cash at its month's mean
 */
record ListedPosition(BookEntry terms, long closedMicros, long openMicros, boolean settlesOnMean) {
    private static final double MAX_VOLATILITY = 5;
    private static final int BISECTIONS = 16;

    /** Joins a capped month's name and an end of its band. No instrument's name has it. */
    private static final String BAND_END = " at its ";

    /** The volatility at which payoffs are marked by default. */
    private static final double BAND_VOLATILITY = 0.3;

    /** The position itself, or for a month of a capped hedge a cap at each end of its band. The lower one has the premium and the value. */
    static List<ListedPosition> legs(PositionView position, YearMonth now) {
        PayoffTerms band = position.instrument().spec.payoff();
        if (band == null) {
            return List.of(of(position, now));
        }
        long hours = position.lots() * CappedTerms.hours(band);
        long premiumMicros = position.entryValueMicros();
        return List.of(
                new ListedPosition(
                        bandEnd(position, "low", hours, CappedTerms.lowMicros(band)),
                        position.realisedMicros() - premiumMicros,
                        position.sinceEntryMicros() + premiumMicros,
                        true),
                new ListedPosition(bandEnd(position, "high", -hours, CappedTerms.highMicros(band)), 0, 0, true));
    }

    private static BookEntry bandEnd(PositionView position, String end, long hours, long strikeMicros) {
        InstrumentView month = position.instrument();
        return BookEntry.plain(
                month.spec.symbol() + BAND_END + end,
                month.product.spec.commodity(),
                ContractType.CAP,
                List.of(Market.monthOf(month.spec.firstFixingDay())),
                BigDecimal.valueOf(hours),
                Holding.decimal(strikeMicros));
    }

    static ListedPosition of(PositionView position, YearMonth now) {
        InstrumentSpec spec = position.instrument().spec;
        boolean isPerpetual = spec.perpetual() != null;
        YearMonth first = isPerpetual ? now.plusMonths(1) : Market.monthOf(spec.firstFixingDay());
        YearMonth last = isPerpetual ? first : Market.monthOf(spec.lastFixingDay());
        boolean isOption = spec.option() != null;
        ContractType optionType =
                isOption && spec.option().type() == OptionType.CALL ? ContractType.CAP : ContractType.FLOOR;
        BookEntry terms = BookEntry.plain(
                spec.symbol(),
                position.instrument().product.spec.commodity(),
                isOption ? optionType : ContractType.SWAP,
                List.of(first, last),
                BigDecimal.valueOf(position.units())
                        .divide(BigDecimal.valueOf(first.until(last, ChronoUnit.MONTHS) + 1), MathContext.DECIMAL64),
                Holding.decimal(isOption ? spec.option().strikeMicros() : position.averagePriceMicros()));
        long premiumMicros = isOption ? position.entryValueMicros() : 0;
        return new ListedPosition(
                terms,
                position.realisedMicros() - premiumMicros,
                position.sinceEntryMicros() + premiumMicros,
                !isPerpetual
                        && first.equals(last)
                        && position.instrument().exerciseStyle() == null
                        && position.instrument().deliveryTerms() == null);
    }

    /** Valued at its mark. An option moves with the volatility that gives that mark. */
    Holding holding(Market base) {
        double marked = openMicros / Market.MICROS;
        double low = 0;
        double high = MAX_VOLATILITY;
        for (int step = 0; step < BISECTIONS && terms.type().isOption(); step++) {
            double middle = (low + high) / 2;
            if (Math.abs(modelValue(base, middle)) > Math.abs(marked)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        boolean isCapped = terms.reference().contains(BAND_END);
        double volatility = isCapped ? BAND_VOLATILITY : low;
        double offset = marked - modelValue(base, volatility);
        return new Holding(terms.reference(), Holding.Part.LISTED, !isCapped, market -> {
            Map<YearMonth, Double> values = new TreeMap<>(new Payoffs(terms, market, volatility).from(market.month()));
            values.merge(YearMonth.parse(terms.lastMonth()), offset, Double::sum);
            return values;
        });
    }

    private double modelValue(Market market, double volatility) {
        return Market.sum(
                new Payoffs(terms, market, volatility).from(market.month()).values());
    }

    /** Its share of the whole result for a month, before fees. */
    double result(YearMonth month, Market market) {
        List<YearMonth> months = terms.months();
        if (!months.contains(month)) {
            return 0;
        }
        double open = openMicros / Market.MICROS;
        if (settlesOnMean && market.openDays(month).isEmpty()) {
            open = new Payoffs(terms, market).from(month).getOrDefault(month, open);
        }
        return (closedMicros / Market.MICROS + open) / months.size();
    }
}
