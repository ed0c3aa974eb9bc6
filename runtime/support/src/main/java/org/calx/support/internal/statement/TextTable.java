package org.calx.support.internal.statement;

import java.util.List;
import java.util.function.Consumer;

/** Rows in aligned columns, for a terminal. */
public final class TextTable {
    private TextTable() {}

    /**
     * Emits an empty line and then the rows.
     *
     * @param texts how many columns are aligned left; the others are numbers
     */
    public static void write(List<List<String>> rows, int texts, Consumer<String> out) {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        out.accept("");
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String blanks = " ".repeat(widths[i] - width(row.get(i)));
                line.append(i < texts ? row.get(i) + blanks : blanks + row.get(i))
                        .append("  ");
            }
            out.accept(line.toString().stripTrailing());
        }
    }

    /** A Chinese character takes two columns of a terminal. */
    private static int width(String text) {
        return text.length()
                + (int) text.codePoints().filter(Character::isIdeographic).count();
    }
}
