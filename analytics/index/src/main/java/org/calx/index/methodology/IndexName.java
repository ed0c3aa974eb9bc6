package org.calx.index.methodology;

import org.calx.table.internal.Places;
import org.calx.table.internal.Underlying;

/**
 * Names of indices: {@code H100}, of a region {@code H100.EU}, in another currency {@code H100.CNY} or {@code H800.CNEAST.CNY}; a family of it {@code H100-QUOTE},
 * {@code H100-TRADE}, {@code H100-BASIS}; trades of one-month terms {@code H100-MONTH}, and quotes for them {@code H100-MONTH-QUOTE}.
 */
public final class IndexName {
    /** The composite of all data-centre models, in index points. */
    public static final String COMPOSITE = "GPU";

    static final String QUOTE = "-QUOTE";
    static final String TRADE = "-TRADE";
    static final String BASIS = "-BASIS";
    static final String MONTH = "-MONTH";

    private IndexName() {}

    /** The index of a model in a currency. */
    public static String of(String model, String currency) {
        return ofRegion(model, "", currency);
    }

    /** The same in a region. */
    public static String ofRegion(String model, String region, String currency) {
        return Underlying.ofModel(model, region, currency).benchmark();
    }

    static boolean isOfMonth(String index) {
        return index.endsWith(MONTH) || index.endsWith(MONTH + QUOTE);
    }

    static boolean isOfRegion(String index) {
        return !Underlying.ofIndex(index).region().isEmpty();
    }

    /** Whether it is one that the first releases did not print: of a part of a region, a region in another currency, or monthly quotes. */
    public static boolean isSupplementary(String index) {
        Underlying parts = Underlying.ofIndex(index);
        return index.endsWith(MONTH + QUOTE)
                || !parts.region().isEmpty()
                        && (Places.isPart(parts.region()) || !Underlying.PLAIN_CURRENCY.equals(parts.currency()));
    }
}
