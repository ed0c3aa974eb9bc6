package org.calx.table.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.table.Row;
import org.calx.table.TableRows;

/** The regions of indices and products, from the words that price files and providers use, by {@code regions.csv}. */
public final class Places {
    /** No region, or all of them. */
    public static final String ANY = "ANY";

    private static final int MAX_WORDS = 10_000;
    private static final List<String> NOWHERE = List.of();
    /** Azure writes a country or continent between points of the compass: {@code eastus2}, {@code germanywestcentral}. */
    private static final Pattern COMPASS = Pattern.compile("north|south|east|west|central|[0-9 ]");
    /** The number of a data centre or the rank of a place: {@code cn-east-3}, {@code 华东2}, {@code 上海市}. */
    private static final Pattern SUFFIX =
            Pattern.compile("(?<=^cn-[a-z]{1,20})-[a-z0-9-]+$|(?<=\\p{IsHan})([0-9]+|省|市)$");

    private static final Map<String, String> CONTINENTS =
            Map.of("na", "US", "eu", "EU", "as", "ASIA", "oc", "OTHER", "sa", "OTHER", "af", "OTHER");
    private static final Map<String, List<String>> KNOWN = new HashMap<>();
    private static final Map<String, List<String>> FOUND = new ConcurrentHashMap<>();

    private static final int EDITION_COLUMN = 3;
    private static final Pattern STATED = Pattern.compile(" \\[(us|eu|asia|cn|other)]$");

    /** With the second edition's rows, and with each country's English name. */
    private static final Map<String, List<String>> LATEST = new HashMap<>();

    static {
        TableRows rows = Tables.open("regions.csv");
        for (Row row = rows.nextOfAnyWidth(); row != null; row = rows.nextOfAnyWidth()) {
            List<String> cells = List.of(row.cells());
            if (cells.size() > EDITION_COLUMN) {
                LATEST.put(cells.getFirst(), List.of(cells.get(1)));
            } else {
                KNOWN.put(cells.getFirst(), ANY.equals(cells.get(1)) ? NOWHERE : cells.subList(1, cells.size()));
            }
        }
        KNOWN.forEach(LATEST::putIfAbsent);
        for (String code : Locale.getISOCountries()) {
            String name = Locale.of("", code).getDisplayCountry(Locale.ENGLISH).toLowerCase(Locale.ROOT);
            List<String> regions = LATEST.get(code.toLowerCase(Locale.ROOT));
            if (regions != null) {
                LATEST.putIfAbsent(name, regions);
                LATEST.putIfAbsent(name.replace(" ", ""), regions);
            }
        }
    }

    private Places() {}

    /** The region of a word such as {@code DE} or {@code France, FR, EU}, then its part if it has one; empty if it is unknown. */
    public static List<String> regionsOf(String word) {
        List<String> found = FOUND.get(word);
        if (found != null) {
            return found;
        }
        List<String> regions = find(word.toLowerCase(Locale.ROOT), KNOWN);
        if (FOUND.size() < MAX_WORDS) {
            FOUND.put(word, regions);
        }
        return regions;
    }

    /**
     * Adds its region to a place that the table's first edition lacks or misplaces, as in {@code uaenorth [OTHER]}. {@link #regionsOf}
     * knows only that edition and this form, because published fixings must follow from the same files for ever.
     */
    public static String standard(String place) {
        List<String> regions = find(place.toLowerCase(Locale.ROOT), LATEST);
        return regions.isEmpty() || regions.equals(regionsOf(place)) ? place : place + " [" + regions.getFirst() + "]";
    }

    /** Whether a name is that of a part of a region. */
    public static boolean isPart(String name) {
        return regionsOf(name).indexOf(name) > 0;
    }

    /** A place with commas is read from its end, where the country is; a continent behind that counts only if no country is known. */
    private static List<String> find(String place, Map<String, List<String>> table) {
        Matcher stated = STATED.matcher(place);
        if (stated.find()) {
            return List.of(stated.group(1).toUpperCase(Locale.ROOT));
        }
        List<String> parts = List.of(place.strip().split("\\s*,\\s*", -1)).reversed();
        boolean hasContinent = parts.size() > 2
                && CONTINENTS.containsKey(parts.getFirst())
                && parts.get(1).length() == 2;
        if (hasContinent) {
            List<String> ofCountry = findWord(parts.get(1), table);
            return ofCountry.isEmpty() ? List.of(CONTINENTS.get(parts.getFirst())) : ofCountry;
        }
        return findWord(parts.getFirst(), table);
    }

    private static List<String> findWord(String word, Map<String, List<String>> table) {
        List<String> known =
                table.getOrDefault(word, table.get(SUFFIX.matcher(word).replaceFirst("")));
        if (known != null) {
            return known;
        }
        for (int dash = word.lastIndexOf('-'); dash > 0; dash = word.lastIndexOf('-', dash - 1)) {
            List<String> regions = table.get(word.substring(0, dash + 1));
            if (regions != null) {
                return regions;
            }
        }
        String bare = COMPASS.matcher(word).replaceAll("");
        return word.length() > bare.length() + 2 ? table.getOrDefault(bare, NOWHERE) : NOWHERE;
    }
}
