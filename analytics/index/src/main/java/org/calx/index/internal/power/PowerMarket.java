package org.calx.index.internal.power;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The market that a power price comes from. */
public enum PowerMarket {
    DAY_AHEAD("day[ _-]?ahead|日前|(?<![a-z])dam?(?![a-z])"),
    REAL_TIME("real[ _-]?time|实时|(?<![a-z])rt(?:[md]|pd)?(?![a-z])"),
    INTRADAY("intra[ _-]?day|intradiario|infrajournalier|日内|(?<![a-z])ida[ _-]?[123](?!\\d)"),
    /** Prices that no zone settles on: forecasts, imbalance prices and long-term contracts. */
    OTHER("forecast|predict(ed|ion)|prognose|预测|imbalance|balancing|ausgleichsenergie|regelenergie|rebap|中长期");

    private final Pattern words;
    private final Pattern cell;

    PowerMarket(String words) {
        this.words = Pattern.compile("(?i)" + words);
        cell = Pattern.compile(
                "(?i)(现货)?(" + words + ")([ _\\d\\p{IsHan}-]|market|auction|price|hourly|min)*+([(（].*)?");
    }

    /** The market that a header or title names; empty if it names none, or several. */
    public static Optional<PowerMarket> statedIn(String text) {
        List<PowerMarket> named = Stream.of(values())
                .filter(market -> market.words.matcher(text).find())
                .toList();
        return named.contains(OTHER)
                ? Optional.of(OTHER)
                : named.stream().findFirst().filter(_ -> named.size() == 1);
    }

    /** Whether a cell names a market and no place. */
    public static boolean isName(String text) {
        return Stream.of(values()).anyMatch(market -> market.cell.matcher(text).matches());
    }

    /**
     * The market with this {@link #label}.
     *
     * @throws IllegalArgumentException if a zone cannot settle on such a market
     */
    public static PowerMarket of(String label) {
        return Stream.of(DAY_AHEAD, REAL_TIME, INTRADAY)
                .filter(market -> market.label().equalsIgnoreCase(label))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("must be day-ahead, real-time or intraday, not " + label));
    }

    /** Its name in options, keys and messages. */
    public String label() {
        return this == OTHER
                ? "forecast, imbalance or contract"
                : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
