package org.calx.service.internal.tax;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What decides a party's tax.
 *
 * @param country by ISO 3166; empty if it is not known
 * @param taxId empty for a consumer, or a business that is not registered
 */
public record TaxStatus(String country, String taxId) {
    static final TaxStatus UNKNOWN = new TaxStatus("", "");

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    /** The member states of the EU, with the form of their VAT numbers after the prefix. */
    private static final Map<String, String> EU_NUMBERS = """
            AT U\\d{8}, BE [01]\\d{9}, BG \\d{9,10}, CY \\d{8}[A-Z], CZ \\d{8,10}, DE \\d{9}, DK \\d{8}, EE \\d{9}
            ES \\w\\d{7}\\w, FI \\d{8}, FR \\w{2}\\d{9}, GR \\d{9}, HR \\d{11}, HU \\d{8}, IE \\d[\\w+*]\\d{5}[A-Z]{1,2}
            IT \\d{11}, LT \\d{9}(\\d{3})?, LU \\d{8}, LV \\d{11}, MT \\d{8}, NL \\d{9}B\\d{2}, PL \\d{10}, PT \\d{9}
            RO \\d{2,10}, SE \\d{12}, SI \\d{8}, SK \\d{10}""".lines()
            .flatMap(line -> Stream.of(line.split(", ")))
            .map(entry -> entry.split(" "))
            .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));

    /** In capitals. A VAT number of the EU loses the spaces, dots and hyphens with which people write it. */
    static TaxStatus of(String country, String taxId) {
        String given = country.strip().toUpperCase(Locale.ROOT);
        // Monaco counts as France for VAT, and has French numbers.
        String code = "MC".equals(given) ? "FR" : given;
        return new TaxStatus(
                code,
                EU_NUMBERS.containsKey(code)
                        ? taxId.replaceAll("[\\h.-]", "").toUpperCase(Locale.ROOT)
                        : taxId.strip().replaceAll("\\s+", " "));
    }

    static boolean isCountry(String code) {
        return COUNTRIES.contains(code);
    }

    boolean inEu() {
        return EU_NUMBERS.containsKey(country);
    }

    boolean hasTaxId() {
        return !taxId.isEmpty();
    }

    /** Greece alone does not use its ISO code. */
    String prefix() {
        return "GR".equals(country) ? "EL" : country;
    }

    /** Whether its number has the form of its member state. No register is asked. */
    boolean hasEuVatNumber() {
        return inEu() && taxId.matches(prefix() + EU_NUMBERS.get(country));
    }
}
