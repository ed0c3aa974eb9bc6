package org.calx.table.internal;

import java.util.Currency;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a product is about. Everything that joins a product to an index, a machine or a loan goes through these fields.
 *
 * @param benchmark the index on which it settles
 * @param model the accelerator; empty for power
 * @param region empty for anywhere
 * @param currency of the benchmark; where the product's differs, each fixing is converted at the day's published rate
 */
public record Underlying(String benchmark, String model, String region, String currency) {
    /** The currency of a GPU index whose name states none. */
    public static final String PLAIN_CURRENCY = "USD";

    /** Ends the name of an index of the venue's own rents, as in {@code H100.EU-RENT}. */
    public static final String RENTS = "-RENT";

    private static final Set<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toSet());

    /** On the index of a model, such as {@code H100}, {@code H100.EU} or {@code H800.CNEAST.CNY}. */
    public static Underlying ofModel(String model, String region, String currency) {
        String name = model
                + (region.isEmpty() ? "" : "." + region)
                + (PLAIN_CURRENCY.equals(currency) ? "" : "." + currency);
        return new Underlying(name, model, region, currency);
    }

    /** What the name of a GPU index says; a family such as {@code -MONTH} stays in the benchmark. */
    public static Underlying ofIndex(String name) {
        String[] parts = name.split("-", 2)[0].split("\\.");
        boolean hasCurrency = parts.length > 1 && isCurrency(parts[parts.length - 1]);
        String region = parts.length > (hasCurrency ? 2 : 1) ? parts[1] : "";
        return new Underlying(name, parts[0], region, hasCurrency ? parts[parts.length - 1] : PLAIN_CURRENCY);
    }

    /** Whether an index is one of the venue's own rents. */
    public static boolean isOfRents(String index) {
        return index.endsWith(RENTS);
    }

    /** Whether a text is an ISO 4217 code. */
    public static boolean isCurrency(String text) {
        return CURRENCIES.contains(text);
    }

    /** Whether a provider's region, such as {@code EU-WEST} or {@code cn-shanghai}, lies in this one. */
    public boolean covers(String place) {
        return place.toUpperCase(Locale.ROOT).startsWith(region)
                || Places.regionsOf(Places.standard(place)).contains(region);
    }
}
