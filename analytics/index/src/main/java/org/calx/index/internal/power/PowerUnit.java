package org.calx.index.internal.power;

import java.text.Normalizer;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unit of a power price.
 *
 * @param digits the power of ten that turns a price into whole currency units per MWh
 * @param text in which it was stated, perhaps with a currency
 */
public record PowerUnit(int digits, String text) {
    public static final PowerUnit MWH = new PowerUnit(0, "MWh");

    /** Prices per kWh stay below this in dollars, euros and renminbi, and a whole day of prices per MWh hardly ever does. */
    public static final long MAX_KWH_PRICE_MICROS = 2_000_000;

    private static final int KILO_DIGITS = 3;
    /** By group of {@link #UNIT}, the power of ten of whole currency units. */
    private static final Map<String, Integer> MONEY_DIGITS =
            Map.of("mill", -3, "cent", -2, "tenth", -1, "thousand", 3, "myriad", 4);
    /** By group of {@link #UNIT}, the power of ten of MWh. */
    private static final Map<String, Integer> ENERGY_DIGITS = Map.of("mega", 0, "tenMega", 1, "giga", 3);

    private static final Pattern UNIT = Pattern.compile(
            "(?iu)(?:(?<cent>(?<![a-zé])(?:(?:euro?|€)?(?:cents?|cts?)|c€?|p|pence|[öøo]re|snt|rp\\.?|fen)|[¢分])|(?<mill>厘)"
                    + "|(?<tenth>角)|(?<thousand>(?<![a-z])[kt](?:€|eur)|千元)|(?<myriad>万元))?"
                    + "(?: ?/ ?|[ _]per[ _]|[_每(\\[]|^)\\(?(?:(?<giga>gw[·. ]?h|吉瓦·?时)|(?<tenMega>万千瓦·?时|万度|万kwh)"
                    + "|(?<mega>mw[·. ]?h|兆瓦·?时|千千瓦时|千度)|kw[·. ]?h|千瓦·?时|度)");

    /** The unit that a header, title or cell such as {@code Price (ct/kWh)} states. */
    public static Optional<PowerUnit> statedIn(String text) {
        Matcher unit = UNIT.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC));
        if (!unit.find()) {
            return Optional.empty();
        }
        int digits = digits(unit, MONEY_DIGITS, 0) - digits(unit, ENERGY_DIGITS, -KILO_DIGITS);
        return Optional.of(new PowerUnit(digits, text));
    }

    private static int digits(Matcher unit, Map<String, Integer> byGroup, int otherwise) {
        return byGroup.keySet().stream()
                .filter(group -> unit.group(group) != null)
                .findFirst()
                .map(byGroup::get)
                .orElse(otherwise);
    }

    /**
     * The unit that an option or key names.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static PowerUnit of(String text) {
        return statedIn(text)
                .orElseThrow(
                        () -> new IllegalArgumentException("must be a unit such as MWh, kWh or ct/kWh, not " + text));
    }
}
