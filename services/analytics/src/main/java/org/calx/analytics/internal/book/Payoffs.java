package org.calx.analytics.internal.book;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.analytics.internal.book.BookEntry.ContractType;
import org.calx.analytics.internal.book.BookEntry.Knock;
import org.calx.pricing.OptionType;
import org.calx.pricing.average.AverageOption;
import org.calx.pricing.average.AverageTerms;
import org.calx.pricing.internal.Barrier;
import org.calx.pricing.vanilla.Black76;

/** What one entry is expected to pay in a market, undiscounted and without its premium. */
final class Payoffs {
    private static final double DEFAULT_LEVERAGE = 2;
    private static final double MIN_VOLATILITY = 0.001;

    private final BookEntry entry;
    private final Market market;
    private final double strike;
    private final double volatility;
    private final Barrier barrier;

    /** The day of the first fixing that reached the barrier. */
    private final LocalDate hitDay;

    Payoffs(BookEntry entry, Market market) {
        this(entry, market, entry.volatility().map(BigDecimal::doubleValue).orElse(Market.FALLBACK_VOLATILITY));
    }

    Payoffs(BookEntry entry, Market market, double volatility) {
        this.entry = entry;
        this.market = market;
        this.volatility = Math.max(MIN_VOLATILITY, volatility + market.shift().volatility());
        strike = entry.price().doubleValue();
        Knock knock = entry.knock().orElse(Knock.UP_OUT);
        barrier = new Barrier(
                entry.barrier().map(BigDecimal::doubleValue).orElse(Double.NaN),
                knock == Knock.UP_IN || knock == Knock.UP_OUT);
        hitDay = entry.signed()
                .flatMap(signed -> market.fixings().tailMap(signed).entrySet().stream()
                        .filter(fixing -> barrier.isHitBy(fixing.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst())
                .orElse(LocalDate.MAX);
    }

    /** By the month in which it is paid, from a month on. Past months without fixings are missing. */
    Map<YearMonth, Double> from(YearMonth first) {
        Map<YearMonth, Double> values = new TreeMap<>();
        for (YearMonth month : entry.months()) {
            if (!month.isBefore(first) && !Double.isNaN(market.mean(month))) {
                values.put(month, entry.quantity().doubleValue() * perHour(month));
            }
        }
        return values;
    }

    private double perHour(YearMonth month) {
        return switch (entry.type()) {
            case PLAN -> strike - market.mean(month);
            case FORWARD, SWAP -> market.mean(month) - strike;
            case CAP -> onMean(OptionType.CALL, List.of(month), strike);
            case FLOOR -> onMean(OptionType.PUT, List.of(month), strike);
            case COLLAR ->
                onMean(OptionType.CALL, List.of(month), strike)
                        - onMean(
                                OptionType.PUT,
                                List.of(month),
                                entry.floor().orElseThrow().doubleValue());
            case AVERAGE_CALL, AVERAGE_PUT ->
                month.toString().equals(entry.lastMonth())
                        ? entry.months().size() * onMean(optionType(), entry.months(), strike)
                        : 0;
            case BARRIER_CALL, BARRIER_PUT -> barrierOption(month);
            case ACCUMULATOR -> accumulator(month);
        };
    }

    private OptionType optionType() {
        boolean isCall = entry.type() == ContractType.AVERAGE_CALL || entry.type() == ContractType.BARRIER_CALL;
        return isCall ? OptionType.CALL : OptionType.PUT;
    }

    private double onMean(OptionType type, List<YearMonth> months, double level) {
        List<Double> fixed = new ArrayList<>();
        List<LocalDate> open = new ArrayList<>();
        for (YearMonth month : months) {
            fixed.addAll(market.fixed(month).values());
            open.addAll(market.openDays(month));
        }
        if (open.isEmpty()) {
            return type.intrinsic(Market.sum(fixed) / fixed.size(), level);
        }
        AverageTerms terms = new AverageTerms(
                fixed.size() + open.size(),
                Market.sum(fixed),
                0,
                open.stream()
                        .mapToDouble(day -> market.forward(YearMonth.from(day)))
                        .toArray(),
                open.stream()
                        .mapToDouble(day -> volatility * volatility * market.years(day))
                        .toArray());
        return AverageOption.curran(type, terms, level, 1);
    }

    /** It expires at the month's last fixing. */
    private double barrierOption(YearMonth month) {
        List<LocalDate> open = market.openDays(month);
        LocalDate expiry = open.isEmpty() ? market.fixed(month).lastKey() : open.getLast();
        double out = knockOut(optionType(), expiry);
        Knock knock = entry.knock().orElseThrow();
        if (knock == Knock.UP_OUT || knock == Knock.DOWN_OUT) {
            return out;
        }
        double price = market.fixings().getOrDefault(expiry, market.forward(month));
        double deviation = open.isEmpty() ? 0 : deviation(expiry);
        double plain = deviation > 0
                ? Black76.undiscounted(optionType(), price, strike, deviation)
                : optionType().intrinsic(price, strike);
        return plain - out;
    }

    /** Each day buys its share of the month at the strike, and more of it when the index is lower. */
    private double accumulator(YearMonth month) {
        double leverage = entry.leverage().map(BigDecimal::doubleValue).orElse(DEFAULT_LEVERAGE);
        List<LocalDate> days = new ArrayList<>(market.fixed(month).keySet());
        days.addAll(market.openDays(month));
        LocalDate signed = entry.signed().orElseThrow();
        return days.stream()
                        .filter(day -> !day.isBefore(signed))
                        .mapToDouble(day -> knockOut(OptionType.CALL, day) - leverage * knockOut(OptionType.PUT, day))
                        .sum()
                / days.size();
    }

    private double knockOut(OptionType type, LocalDate expiry) {
        if (!hitDay.isAfter(expiry)) {
            return 0;
        }
        return Optional.ofNullable(market.fixings().get(expiry))
                .map(fixing -> type.intrinsic(fixing, strike))
                .orElseGet(() -> barrier.watchedEvery(1 / Market.FIXINGS_PER_YEAR, volatility)
                        .knockOut(
                                type,
                                market.spot(),
                                market.forward(YearMonth.from(expiry)),
                                strike,
                                deviation(expiry)));
    }

    private double deviation(LocalDate day) {
        return volatility * Math.sqrt(market.years(day));
    }
}
