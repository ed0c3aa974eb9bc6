package org.calx.index.input;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.calx.table.internal.Places;

/**
 * Resolves the names of models and places that are ambiguous by themselves, for one file. The older methodologies do not apply this,
 * because their published prints must follow from the same files for ever.
 */
final class OfferNames {
    private static final Pattern BARE = Pattern.compile("(?i)(NVIDIA\\W?)?[HA]100(\\W?80\\W?GB?)?");
    private static final Pattern SITE_NUMBER = Pattern.compile("-\\d+$");
    private static final Set<String> MODULES = Set.of("H100", "A100");

    /** Three generations of cards are sold as RTX 6000. */
    private static final Map<Integer, String> RTX_6000_BY_GB =
            Map.of(24, "QUADRORTX6000", 48, "RTX6000ADA", 96, "RTXPRO6000");

    private static final Map<String, Integer> RTX_6000_GB_BY_PROVIDER = Map.of("lambda", 24, "nebius", 96);

    /** ISO 3166 codes by English name, and by the prefixes of Verda's sites. */
    private static final Map<String, String> COUNTRIES = new HashMap<>(
            Map.of("FIN", "FI", "ICE", "IS", "CZECH REPUBLIC", "CZ", "THE NETHERLANDS", "NL", "HONG KONG", "HK"));

    static {
        for (String code : Locale.getISOCountries()) {
            COUNTRIES.put(Locale.of("", code).getDisplayCountry(Locale.ENGLISH).toUpperCase(Locale.ROOT), code);
        }
    }

    private record Supply(int epochDay, String provider, String model) {}

    private final Set<Supply> modules = new HashSet<>();
    private final boolean isApplied;
    private final boolean isLatest;
    private boolean isPreview;

    OfferNames(boolean isApplied, boolean isLatest) {
        this.isLatest = isLatest;
        this.isApplied = isApplied;
    }

    /** During a preview of the file, SXM offers are recorded. Without one, a bare name is always the module. */
    void setPreview(boolean preview) {
        isPreview = preview;
    }

    /** Whether rows get the resolved names; otherwise a difference is only reported. */
    boolean isApplied() {
        return isApplied;
    }

    /**
     * Beside a provider's SXM offer of the same day, a bare name is its PCIe card.
     *
     * @param name the model as the row alone gives it
     */
    String model(int epochDay, String provider, String name, BoardForms forms, String[] cells, int gpus) {
        if ("RTX6000".equals(name)) {
            return RTX_6000_BY_GB.getOrDefault(
                    RTX_6000_GB_BY_PROVIDER.getOrDefault(provider, forms.memoryGb(cells, gpus)), name);
        }
        if (!MODULES.contains(name)) {
            return name;
        }
        String written = forms.writtenModel(cells);
        Supply supply = new Supply(epochDay, provider, name);
        if (written.toUpperCase(Locale.ROOT).contains("SXM")) {
            if (isPreview) {
                modules.add(supply);
            }
            return name;
        }
        return modules.contains(supply)
                        && BARE.matcher(written).matches()
                        && !forms.hints(cells, gpus).contains("SXM")
                ? name + "PCIE"
                : name;
    }

    /** An accent has two encodings, which must not make two contributors. */
    String provider(String written) {
        return isApplied ? Normalizer.normalize(written, Normalizer.Form.NFC) : written;
    }

    /** Appends the country to an unknown place in upper case that implies one: {@code FIN-02} becomes {@code FIN-02, FI}. */
    String region(String place) {
        return isLatest ? Places.standard(withCountry(place)) : withCountry(place);
    }

    private String withCountry(String place) {
        if (!isApplied || Regions.isKnown(place)) {
            return place;
        }
        String last = place.substring(place.lastIndexOf(',') + 1)
                .replace('\u00a0', ' ')
                .strip();
        String country = COUNTRIES.get(SITE_NUMBER.matcher(last).replaceFirst(""));
        return country != null && Regions.isKnown(country) ? place + ", " + country : place;
    }

    /** Whether the catalogue's second edition applies. */
    boolean isLatest() {
        return isLatest;
    }
}
