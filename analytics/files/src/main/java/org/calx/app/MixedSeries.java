package org.calx.app;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A column that shows a table to hold several series, where a command takes one.
 *
 * @param column its place in the header
 * @param description for messages: {@code column asset holds 'btc' and 'eth'}
 */
public record MixedSeries(int column, String description) {
    /** The first column with one of the names that holds more than one text, whatever their case. Numbers and empty cells do not count. */
    public static Optional<MixedSeries> find(CsvTable table, Predicate<String> names) {
        for (int column = 0; column < table.header().size(); column++) {
            String name = table.header().get(column);
            List<String> texts = names.test(name) ? twoTexts(table, column) : List.of();
            if (texts.size() > 1) {
                return Optional.of(new MixedSeries(
                        column, "column " + name + " holds '" + texts.getFirst() + "' and '" + texts.getLast() + "'"));
            }
        }
        return Optional.empty();
    }

    private static List<String> twoTexts(CsvTable table, int column) {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        return IntStream.range(0, table.size())
                .filter(row -> !table.text(row, column).isEmpty() && !table.isNumber(row, column))
                .mapToObj(row -> table.text(row, column))
                .filter(seen::add)
                .limit(2)
                .toList();
    }
}
