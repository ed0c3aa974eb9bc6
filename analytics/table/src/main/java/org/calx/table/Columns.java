package org.calx.table;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The names of a table's columns. A column is found by its name whatever its case, blanks, hyphens and underscores. */
public final class Columns {
    private final List<String> names;
    private final List<String> keys;
    private final Map<String, Integer> places = new HashMap<>();

    public Columns(List<String> names) {
        this.names = List.copyOf(names);
        this.keys = names.stream().map(Columns::key).toList();
    }

    /** The names as the file writes them. */
    public List<String> names() {
        return names;
    }

    /** How many columns there are. */
    public int size() {
        return names.size();
    }

    /**
     * The place of a column from 0; -1 if there is none.
     *
     * @throws IllegalArgumentException if several columns have the name, and none or several write it exactly so
     */
    public int place(String name) {
        return places.computeIfAbsent(name, this::find);
    }

    private int find(String name) {
        int exact = names.indexOf(name);
        if (exact >= 0 && names.lastIndexOf(name) == exact) {
            return exact;
        }
        String key = key(name);
        int place = keys.indexOf(key);
        if (place >= 0 && keys.lastIndexOf(key) != place) {
            throw new IllegalArgumentException("column " + name + " must appear exactly once");
        }
        return place;
    }

    /** As {@link #place(String)}. @throws IllegalArgumentException also if there is none */
    public int needed(String name) {
        int place = place(name);
        if (place < 0) {
            throw new IllegalArgumentException(
                    "has no column '" + name + "'; its columns are " + String.join(", ", names));
        }
        return place;
    }

    /** {@link #place(String)} in a header that is a list. */
    public static int place(List<String> header, String name) {
        int exact = header.indexOf(name);
        return exact >= 0 ? exact : new Columns(header).place(name);
    }

    /** Whether a header has these columns in this order and no others. */
    public static boolean are(List<String> header, List<String> names) {
        return header.equals(names)
                || header.stream()
                        .map(Columns::key)
                        .toList()
                        .equals(names.stream().map(Columns::key).toList());
    }

    /** A name as it is compared: in lower case, without blanks, hyphens and underscores. */
    public static String key(String name) {
        StringBuilder key = new StringBuilder(name.length());
        name.codePoints()
                .filter(letter -> !Character.isWhitespace(letter)
                        && !Character.isSpaceChar(letter)
                        && letter != '_'
                        && letter != '-')
                .forEach(key::appendCodePoint);
        return key.toString().toLowerCase(Locale.ROOT);
    }
}
