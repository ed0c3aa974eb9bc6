package org.calx.bench;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A row of the table of results, filled in from a benchmark's JSON lines.
 *
 * <p>In a cell, <code>{a.b}</code> is that field of the first line that has it, and <code>{a/b}</code> the quotient of two fields,
 * or of a field and a number. Numbers are rounded to three significant digits.
 *
 * @param name what is measured
 * @param marker text that the lines must contain, such as the name of a case
 * @param calx the cell of Calx's result
 * @param peer the cell of the peer's name and result
 * @param ratio the cell of Calx's result divided by the peer's
 */
record Figure(String name, String marker, String calx, String peer, String ratio) {
    static final String HEADER =
            "| Benchmark | Figure | Calx | Peer | Calx ÷ peer |\n| --- | --- | --- | --- | --- |\n";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}/]+)(?:/([^}]+))?}");
    private static final MathContext ROUNDING = new MathContext(3);

    /** A figure without a peer. */
    static Figure of(String name, String calx) {
        return new Figure(name, "", calx, "", "");
    }

    /** A figure that compares two fields. @param unit follows each number, or is empty */
    static Figure of(String name, String unit, String field, String peer, String peerField) {
        return new Figure(
                name,
                "",
                "{%s} %s".formatted(field, unit).strip(),
                "%s: {%s} %s".formatted(peer, peerField, unit).strip(),
                "{%s/%s}".formatted(field, peerField));
    }

    /** The same figure, read only from lines that contain this text. */
    Figure in(String text) {
        return new Figure(name, text, calx, peer, ratio);
    }

    /** The row in Markdown. @throws NoSuchElementException if no line has one of its numbers */
    String row(String benchmark, List<JsonNode> lines) {
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(benchmark, name, fill(calx, lines), fill(peer, lines), fill(ratio, lines));
    }

    private String fill(String cell, List<JsonNode> lines) {
        return PLACEHOLDER.matcher(cell).replaceAll(match -> {
            BigDecimal divisor = match.group(2) == null ? BigDecimal.ONE : number(match.group(2), lines);
            BigDecimal value =
                    number(match.group(1), lines).divide(divisor, ROUNDING).stripTrailingZeros();
            return String.format(Locale.ROOT, "%,." + Math.max(0, value.scale()) + "f", value);
        });
    }

    private BigDecimal number(String term, List<JsonNode> lines) {
        if (Character.isDigit(term.charAt(0))) {
            return new BigDecimal(term);
        }
        return lines.stream()
                .filter(line -> line.toString().contains(marker))
                .map(line -> line.at("/" + term.replace('.', '/')))
                .filter(JsonNode::isNumber)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("no " + term + " was reported for '" + name + "'"))
                .decimalValue();
    }
}
