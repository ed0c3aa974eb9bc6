package org.calx.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Finds in a file's first lines what separates its cells, its decimal sign, and where its header stands.
 *
 * @param form separator and decimal sign
 * @param linesAbove records above the header, such as a title; comments and empty ones do not count
 * @param below what stands between the header and the data
 */
record FirstLines(TableForm form, int linesAbove, LinesBelow below) {
    private static final char[] SEPARATORS = {',', ';', '\t'};
    private static final int MOST_RECORDS = 200;

    /** What a separator makes of the lines. */
    private record Reading(char separator, List<String[]> records, int width, double share) {}

    /**
     * @param text the first characters of the file; they are left as they are
     * @param isWhole whether there are no others
     */
    static FirstLines of(String name, char[] text, int length, boolean isWhole) {
        Reading best = null;
        for (char separator : SEPARATORS) {
            Reading reading = reading(separator, records(name, separator, text, length, isWhole));
            if (best == null || reading.share > best.share) {
                best = reading;
            }
        }
        int header = belowLongTitle(best.records).orElse(header(best));
        return new FirstLines(
                new TableForm(best.separator, decimalSign(best, header)), header, LinesBelow.of(best.records, header));
    }

    private static List<String[]> records(String name, char separator, char[] text, int length, boolean isWhole) {
        CellScanner scanner = new CellScanner(name, separator, text, length, null);
        List<String[]> records = new ArrayList<>();
        boolean wasCut = false;
        try {
            while (records.size() < MOST_RECORDS) {
                // Below the header a row may begin with #.
                boolean isAbove = records.isEmpty() || records.getLast().length == 1;
                if (isAbove && scanner.comment() != null) {
                    continue;
                }
                String[] cells = scanner.next();
                if (cells == null) {
                    wasCut = !isWhole;
                    break;
                }
                if (usedWidth(cells) > 0) {
                    records.add(cells);
                }
            }
        } catch (TableFault _) {
            // With this separator the lines end here; the rows are read again and refused there if it is chosen.
        }
        if (wasCut && records.size() > 1) {
            records.removeLast();
        }
        return records;
    }

    /** How many records have the most frequent width of more than one cell. */
    private static Reading reading(char separator, List<String[]> records) {
        Map<Integer, Integer> widths = new HashMap<>();
        records.forEach(cells -> widths.merge(cells.length, 1, Integer::sum));
        widths.remove(1);
        int width = 1;
        int most = 0;
        for (Map.Entry<Integer, Integer> one : widths.entrySet()) {
            if (one.getValue() > most) {
                width = one.getKey();
                most = one.getValue();
            }
        }
        return new Reading(separator, records, width, most / (double) Math.max(1, records.size()));
    }

    /** A title can have more lines than the table. The header is then a line of names that is wider than all above it, over numbers. */
    private static OptionalInt belowLongTitle(List<String[]> records) {
        int above = 0;
        for (int at = 0; at < records.size() - 1; at++) {
            int width = usedWidth(records.get(at));
            String[] next = records.get(at + 1);
            if (2 * at >= records.size()
                    && width > above + 1
                    && usedWidth(next) > above
                    && Arrays.stream(records.get(at), 0, width)
                            .noneMatch(cell -> cell.isEmpty() || Decimals.isNumber(cell))
                    && Arrays.stream(next).anyMatch(Decimals::isNumber)) {
                return OptionalInt.of(at);
            }
            above = Math.max(above, width);
        }
        return OptionalInt.empty();
    }

    /** The first record that is as wide as most and holds names; the very first if none is. */
    private static int header(Reading reading) {
        int[] widths = reading.records.stream()
                .mapToInt(FirstLines::usedWidth)
                .sorted()
                .toArray();
        int usual = widths.length == 0 ? 0 : widths[widths.length / 2];
        for (int at = 0; at < reading.records.size(); at++) {
            String[] cells = reading.records.get(at);
            if (usedWidth(cells) >= usual) {
                boolean holdsNumber = Arrays.stream(cells).anyMatch(cell -> NumberShape.of(cell) != NumberShape.NONE);
                return holdsNumber ? 0 : at;
            }
        }
        return 0;
    }

    /** A decimal sign that numbers prove; where they do not, the one that goes with the separator. */
    private static char decimalSign(Reading reading, int header) {
        int[] proofs = new int[NumberShape.values().length];
        for (String[] cells :
                reading.records.subList(Math.min(header, reading.records.size()), reading.records.size())) {
            for (String cell : cells) {
                proofs[NumberShape.of(cell).ordinal()]++;
            }
        }
        int points = proofs[NumberShape.POINT.ordinal()];
        int commas = proofs[NumberShape.COMMA.ordinal()];
        if (points != commas) {
            return points > commas ? '.' : ',';
        }
        if (reading.separator == ';' && proofs[NumberShape.POINT_OR_GROUP.ordinal()] == 0) {
            return proofs[NumberShape.COMMA_OR_GROUP.ordinal()] > 0 ? ',' : 0;
        }
        return reading.separator == ',' ? '.' : 0;
    }

    /** Cells up to the last that holds something. */
    static int usedWidth(String[] cells) {
        int width = cells.length;
        while (width > 0 && cells[width - 1].isEmpty()) {
            width--;
        }
        return width;
    }
}
