package org.calx.table;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.table.internal.ColumnNames;
import org.calx.table.internal.CurrencyText;

/**
 * The lines between a header and its data: the header in a second language, and the columns' units.
 *
 * @param count how many records they are
 * @param units by column, as far as the line goes; empty for none
 */
record LinesBelow(int count, List<String> units) {
    static final LinesBelow NONE = new LinesBelow(0, List.of());

    private static final int MAX_LINES = 3;
    private static final int PERCENT_DIGITS = -2;
    private static final Pattern BRACKETS = Pattern.compile("^[(\\[](.*)[)\\]]$");
    private static final Pattern FORMAT = Pattern.compile("(?i)(yyyy|dd|mm|hh)[-/.: ymdhs]*|年[-/]?月[-/]?日");
    private static final Pattern FILLER = Pattern.compile("(?i)[-/\u2013\u2014]*|(units?|einheit|单位):?");
    private static final Pattern MEASURE =
            Pattern.compile("(?i)%|[万亿]|[万亿]?(点|手|张|台|卡|个|股|度|小时|[千兆]瓦时?)|points?|lots?|hours?|[kmg]wh?");
    private static final Pattern COIN = Pattern.compile("(?i)cents?|ct|c|p|[分厘角]|千元");

    /** Only known words above numbers count, so that no row of data is taken for one. */
    static LinesBelow of(List<String[]> records, int headerAt) {
        int data = headerAt + 1;
        while (data < records.size() && Arrays.stream(records.get(data)).noneMatch(LinesBelow::isNumber)) {
            data++;
        }
        if (data >= records.size() || data - headerAt - 1 > MAX_LINES) {
            return NONE;
        }
        LinesBelow found = NONE;
        for (String[] line : records.subList(headerAt + 1, data)) {
            List<String> cells = Arrays.stream(line).map(LinesBelow::bare).toList();
            List<String> units =
                    cells.stream().map(cell -> isUnit(cell) ? cell : "").toList();
            boolean hasUnits = units.stream().anyMatch(unit -> !unit.isEmpty());
            if (hasUnits && found.units.isEmpty() && fits(cells, records.get(data))) {
                found = new LinesBelow(found.count + 1, units);
            } else if (!hasUnits && (isTranslation(records.get(headerAt), cells) || isFormats(cells))) {
                found = new LinesBelow(found.count + 1, found.units);
            } else {
                break;
            }
        }
        return found;
    }

    private static boolean fits(List<String> cells, String[] data) {
        return IntStream.range(0, cells.size())
                .allMatch(at -> isUnit(cells.get(at))
                        ? at < data.length && (data[at].isEmpty() || isNumber(data[at]))
                        : saysNoUnit(cells.get(at)));
    }

    private static boolean isFormats(List<String> cells) {
        return cells.stream().anyMatch(FORMAT.asMatchPredicate())
                && cells.stream().allMatch(LinesBelow::saysNoUnit);
    }

    private static boolean saysNoUnit(String cell) {
        return FILLER.matcher(cell).matches() || FORMAT.matcher(cell).matches();
    }

    /** Two names, because a table of names may begin with one by chance. */
    private static boolean isTranslation(String[] header, List<String> cells) {
        return IntStream.range(0, Math.min(header.length, cells.size()))
                        .filter(at -> ColumnNames.translates(Columns.key(header[at]), Columns.key(cells.get(at)))
                                || ColumnNames.translates(Columns.key(cells.get(at)), Columns.key(header[at])))
                        .count()
                > 1;
    }

    private static boolean isUnit(String cell) {
        String money = cell.split("/", 2)[0].strip();
        return MEASURE.matcher(cell).matches()
                || !CurrencyText.codes(money.replaceFirst("^[万亿]", "")).isEmpty()
                || cell.contains("/") && COIN.matcher(money).matches();
    }

    private static boolean isNumber(String cell) {
        return NumberShape.of(cell) != NumberShape.NONE;
    }

    private static String bare(String cell) {
        return BRACKETS.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC).strip())
                .replaceFirst("$1");
    }

    /** The unit of a column's numbers after {@link #scaleDigits}; empty for none. */
    String unit(int column) {
        return written(column).replaceFirst("^[万亿]", "");
    }

    /** The power of ten that its unit gives a column's numbers. */
    int scaleDigits(int column) {
        return "%".equals(written(column)) ? PERCENT_DIGITS : WideText.digitsOfHeader("(" + written(column) + ")");
    }

    /** A column's name, with a unit that changes its meaning, so that no command takes it for one in its own unit. */
    String withUnit(String name, int column) {
        String unit = unit(column);
        boolean isPrice = "price".equals(Columns.key(name)) || ColumnNames.translates(Columns.key(name), "price");
        boolean matters = unit.contains("/") || "%".equals(unit) || isPrice && !unit.isEmpty();
        return matters && !name.contains(unit) ? name + "(" + unit + ")" : name;
    }

    private String written(int column) {
        return column < units.size() ? units.get(column) : "";
    }
}
