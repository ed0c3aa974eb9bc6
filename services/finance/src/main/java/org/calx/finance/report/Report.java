package org.calx.finance.report;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Headline figures and a table by month. Names are in snake case, and no text comes from the user's file.
 *
 * @param rows at least one; all have the same columns, and the first column is the month
 */
public record Report(
        String title, Map<String, BigDecimal> figures, List<Map<String, BigDecimal>> rows, List<Chart> charts) {

    /** Columns that are drawn together. */
    public record Chart(String title, List<String> columns) {}

    /** The figures, with the table under {@code months}. */
    public String toJson() {
        ObjectNode json = JsonMapper.shared().createObjectNode();
        figures.forEach(json::put);
        ArrayNode months = json.putArray("months");
        rows.forEach(row -> row.forEach(months.addObject()::put));
        return json.toString();
    }

    /** Aligned lines. */
    public String toText() {
        StringBuilder text = new StringBuilder();
        figures.forEach((name, value) -> text.append("%-40s %16s%n".formatted(label(name), number(value))));
        text.append(System.lineSeparator())
                .append(line(columns().stream().map(Report::label).toList()));
        rows.forEach(row ->
                text.append(line(row.values().stream().map(Report::number).toList())));
        return text.toString();
    }

    private static String line(List<String> cells) {
        return cells.stream()
                .skip(1)
                .map("%15s"::formatted)
                .collect(Collectors.joining("", "%5s".formatted(cells.getFirst()), System.lineSeparator()));
    }

    List<String> columns() {
        return List.copyOf(rows.getFirst().keySet());
    }

    static String label(String name) {
        return name.replace('_', ' ')
                .replace("dscr", "DSCR")
                .replace("ltv", "LTV")
                .replace("gpu", "GPU")
                .replace("pct", "%");
    }

    static String number(BigDecimal value) {
        return String.format(Locale.ROOT, "%,." + value.scale() + "f", value);
    }
}
