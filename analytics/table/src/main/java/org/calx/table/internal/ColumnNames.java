package org.calx.table.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.table.Columns;
import org.calx.table.Row;
import org.calx.table.TableRows;

/** Translations of the column names that commands expect, by {@code column-names.csv}. */
public final class ColumnNames {
    private static final Pattern WITH_UNIT = Pattern.compile("(.+)\\(([^/]+)\\)");
    private static final Map<String, List<String>> OTHERS = new HashMap<>();

    static {
        TableRows rows = Tables.open("column-names.csv");
        for (Row row = rows.next(); row != null; row = rows.next()) {
            OTHERS.put(
                    Columns.key(row.text(0)), List.of(Columns.key(row.text(1)).split("\\|")));
        }
    }

    private ColumnNames() {}

    /** Whether a file's column, perhaps with a currency in parentheses, is the expected one. Both are {@link Columns#key keys}. */
    public static boolean translates(String written, String expected) {
        Matcher unit = WITH_UNIT.matcher(written);
        String bare = unit.matches() && !CurrencyText.codes(unit.group(2)).isEmpty() ? unit.group(1) : written;
        return OTHERS.getOrDefault(expected, List.of()).contains(bare);
    }
}
