package org.calx.lab.demo;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.api.internal.file.Bundled;
import org.calx.index.IndexFixing;
import org.calx.model.Currency;

/** Converts a fixing at the European Central Bank's reference rate of its own day: the last one by then, or the first that is bundled. */
public final class DemoRates {
    private static final String ATTRIBUTION = "Exchange rates: European Central Bank.";
    private static final NavigableMap<LocalDate, PerEuro> RATES = read();

    private static final int RATE_DIGITS = 6;

    private record PerEuro(BigDecimal usd, BigDecimal cny) {}

    private DemoRates() {}

    /** The credits of the demo's prices, and then that of its rates. */
    public static List<String> attributions(List<String> ofPrices) {
        return Stream.concat(ofPrices.stream(), Stream.of(ATTRIBUTION)).toList();
    }

    /** The rows of an index's input of exchange rates for one day. */
    static String rows(LocalDate day) {
        PerEuro rates = on(day);
        return day + ",EUR,USD," + rates.usd() + ",ECB\n" + day + ",USD,CNY,"
                + rates.cny().divide(rates.usd(), RATE_DIGITS, RoundingMode.HALF_UP) + ",ECB\n";
    }

    /** Returns the price of a dollar in euros or renminbi on a day. */
    @Internal
    public static BigDecimal perDollar(Currency currency, LocalDate day) {
        PerEuro rates = on(day);
        BigDecimal perEuro = currency == Currency.CNY ? rates.cny() : BigDecimal.ONE;
        return perEuro.divide(rates.usd(), RATE_DIGITS, RoundingMode.HALF_UP);
    }

    static long usdToCnyMicros(IndexFixing fixing) {
        PerEuro rates = on(fixing.date());
        return converted(fixing, rates.usd(), rates.cny());
    }

    static long eurToUsdMicros(IndexFixing fixing) {
        return converted(fixing, BigDecimal.ONE, on(fixing.date()).usd());
    }

    private static long converted(IndexFixing fixing, BigDecimal fromPerEuro, BigDecimal toPerEuro) {
        return BigDecimal.valueOf(fixing.priceMicros())
                .multiply(toPerEuro)
                .divide(fromPerEuro, 0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    private static PerEuro on(LocalDate day) {
        Map.Entry<LocalDate, PerEuro> last = RATES.floorEntry(day);
        return (last == null ? RATES.firstEntry() : last).getValue();
    }

    private static NavigableMap<LocalDate, PerEuro> read() {
        NavigableMap<LocalDate, PerEuro> rates = new TreeMap<>();
        Bundled.text(DemoRates.class, "euro-rates.csv")
                .lines()
                .filter(line -> Character.isDigit(line.charAt(0)))
                .map(line -> line.split(","))
                .forEach(cells -> rates.put(
                        LocalDate.parse(cells[0]), new PerEuro(new BigDecimal(cells[1]), new BigDecimal(cells[2]))));
        return rates;
    }
}
