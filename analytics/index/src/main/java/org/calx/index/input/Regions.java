package org.calx.index.input;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** The regions of the indices, from the words that inputs use, by {@code regions.csv}. */
public final class Regions {

    /** The offer says no region or holds in all of them. */
    public static final String ANY = "ANY";

    private static final int MAX_WORDS = 10_000;
    /** Words that name no place: no region, or a marketplace's tier. */
    private static final Set<String> PLACELESS = Set.of("", "ANY", "GLOBAL", "SECURE", "COMMUNITY");
    /** Azure writes a country or continent between points of the compass: {@code eastus2}, {@code germanywestcentral}. */
    private static final Pattern COMPASS = Pattern.compile("north|south|east|west|central|[0-9 ]");

    private static final Map<String, String> CONTINENTS =
            Map.of("na", "US", "eu", "EU", "as", "ASIA", "oc", "OTHER", "sa", "OTHER", "af", "OTHER");
    private static final Map<String, String> KNOWN = new HashMap<>();
    private static final Map<String, String> FOUND = new ConcurrentHashMap<>();

    static {
        Resources.rows("regions.csv").forEach(row -> KNOWN.put(row[0], row[1]));
    }

    private Regions() {}

    /** The region of a word such as {@code DE}, {@code europe-west4} or {@code France, FR, EU}; {@link #ANY} if it is unknown. */
    public static String of(String word) {
        String found = FOUND.get(word);
        if (found != null) {
            return found;
        }
        String region = find(word.toLowerCase(Locale.ROOT));
        if (FOUND.size() < MAX_WORDS) {
            FOUND.put(word, region);
        }
        return region;
    }

    /** Whether a word in upper case names a known region, or says that there is none. */
    static boolean isKnown(String word) {
        return PLACELESS.contains(word) || !of(word).equals(ANY);
    }

    /** A place with commas is read from its end, where the country is; a continent behind that counts only if no country is known. */
    private static String find(String place) {
        List<String> parts = List.of(place.strip().split("\\s*,\\s*", -1)).reversed();
        boolean hasContinent = parts.size() > 2
                && CONTINENTS.containsKey(parts.getFirst())
                && parts.get(1).length() == 2;
        if (hasContinent) {
            String ofCountry = findWord(parts.get(1));
            return ofCountry.equals(ANY) ? CONTINENTS.get(parts.getFirst()) : ofCountry;
        }
        return findWord(parts.getFirst());
    }

    private static String findWord(String word) {
        if (KNOWN.containsKey(word)) {
            return KNOWN.get(word);
        }
        for (int dash = word.lastIndexOf('-'); dash > 0; dash = word.lastIndexOf('-', dash - 1)) {
            String region = KNOWN.get(word.substring(0, dash + 1));
            if (region != null) {
                return region;
            }
        }
        String bare = COMPASS.matcher(word).replaceAll("");
        return word.length() > bare.length() + 2 ? KNOWN.getOrDefault(bare, ANY) : ANY;
    }
}
