package org.calx.supervision.screening;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.calx.app.CsvTable;

/** Scores a table of name pairs. */
public final class NamePairs {
    private static final Pattern TITLE = Pattern.compile("(?i).*name.*|.?|left|right|first|second|query|candidate");

    /** Two names as they were written, and how alike they are. */
    public record Scored(String first, String second, NameMatch match) {}

    private NamePairs() {}

    /**
     * One result for each row. A table of two columns may lack the header {@code name1,name2}.
     *
     * @throws org.calx.app.UserError if it has other columns, or a name is too long
     */
    public static List<Scored> score(CsvTable table) {
        List<Scored> scored = new ArrayList<>();
        List<String> header = table.header();
        boolean headless = header.size() == 2 && !header.stream().allMatch(TITLE.asMatchPredicate());
        if (headless) {
            table.tell("the first line is not the header name1,name2, so it is read as a pair");
        } else {
            table.requireColumns(List.of("name1", "name2"));
        }
        int first = headless ? 0 : table.place("name1");
        int second = headless ? 1 : table.place("name2");
        for (int row = headless ? -1 : 0; row < table.size(); row++) {
            String a = row < 0 ? header.get(0) : table.text(row, first);
            String b = row < 0 ? header.get(1) : table.text(row, second);
            try {
                scored.add(new Scored(a, b, NameMatch.of(a, b)));
            } catch (IllegalArgumentException e) {
                throw row < 0 ? table.headerFault(e.getMessage()) : table.refuseRow(row, e.getMessage());
            }
        }
        return scored;
    }
}
