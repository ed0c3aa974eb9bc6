package org.calx.supervision.screening;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Recognises a country by its ISO 3166 codes, or by the English names that OFAC and the UN use. */
final class Countries {
    private static final String OTHER_NAMES = """
        BA Bosnia and Herzegovina|BO Bolivia (Plurinational State of)|CD Democratic Republic of the Congo
        CD Congo, Democratic Republic of the|CG Congo|CG Congo, Republic of the|CZ Czech Republic
        GB United Kingdom of Great Britain and Northern Ireland|GM The Gambia|HK Hong Kong|IR Iran (Islamic Republic of)
        KP Democratic People's Republic of Korea|KP Korea, North|KR Republic of Korea|KR Korea, South
        LA Lao People's Democratic Republic|MD Republic of Moldova|MM Burma|MM Myanmar|MO Macau|PS Palestinian
        PS State of Palestine|RU Russian Federation|SY Syrian Arab Republic|TR Turkey|TZ United Republic of Tanzania
        US United States of America|VE Venezuela (Bolivarian Republic of)|VN Viet Nam""";
    private static final Map<String, String> CODES = new HashMap<>();

    static {
        for (String code : Locale.getISOCountries()) {
            Locale country = Locale.of("", code);
            CODES.put(key(code), code);
            CODES.put(key(country.getISO3Country()), code);
            CODES.put(key(country.getDisplayCountry(Locale.ENGLISH)), code);
        }
        for (String entry : OTHER_NAMES.split("[|\\n]")) {
            CODES.put(key(entry.substring(2)), entry.substring(0, 2));
        }
    }

    private Countries() {}

    /** The two-letter code; for an unknown country its letters, which equal only the same spelling. */
    static String code(String country) {
        return CODES.getOrDefault(key(country), key(country));
    }

    private static String key(String name) {
        return Normalizer.normalize(name.replace("&", "and").replace("St.", "Saint"), Normalizer.Form.NFD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z]", "");
    }
}
