package org.calx.service.store;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Inserts {@value #ROWS} rows into SQLite with one statement. Each bound value costs a native call, so a column that has one value throughout a
 * large batch is bound for the first row only.
 */
final class MultiRowInsert {
    static final int ROWS = 32;

    /** Each set of shared columns is another statement, and preparing one pays only over this many rows. */
    static final int MIN_ROWS_TO_SHARE = 512;

    private static final Pattern PLAIN_INSERT = Pattern.compile(
            "INSERT (INTO [\\w\"]+(?: \\([\\w, ]+\\))? VALUES )(\\([?, ]+\\))( ON CONFLICT DO NOTHING|)");

    private final boolean[] isShared;
    private final String sql;

    private MultiRowInsert(Matcher insert, Collection<Object[]> rows) {
        isShared = sharedColumns(rows);
        StringJoiner laterRow = new StringJoiner(", ", ", (", ")");
        for (int column = 0; column < isShared.length; column++) {
            laterRow.add(isShared[column] ? "?" + (column + 1) : "?");
        }
        // Without OR FAIL, SQLite copies pages to undo this statement alone; we undo the whole transaction.
        sql = "INSERT OR FAIL " + insert.group(1) + insert.group(2)
                + laterRow.toString().repeat(ROWS - 1) + insert.group(3);
    }

    /** Empty if the rows are too few, or the statement is no plain insert of one. */
    static Optional<MultiRowInsert> of(String sql, Collection<Object[]> rows) {
        return rows.size() < ROWS
                ? Optional.empty()
                : Optional.of(PLAIN_INSERT.matcher(sql))
                        .filter(Matcher::matches)
                        .map(insert -> new MultiRowInsert(insert, rows));
    }

    String sql() {
        return sql;
    }

    /** Inserts the next {@value #ROWS} rows. */
    int run(PreparedStatement statement, Iterator<Object[]> rows) throws SQLException {
        int parameter = 1;
        for (int i = 0; i < ROWS; i++) {
            Object[] row = rows.next();
            for (int column = 0; column < isShared.length; column++) {
                if (i == 0 || !isShared[column]) {
                    statement.setObject(parameter++, row[column]);
                }
            }
        }
        return statement.executeUpdate();
    }

    private static boolean[] sharedColumns(Collection<Object[]> rows) {
        Object[] first = rows.iterator().next();
        boolean[] isShared = new boolean[first.length];
        if (rows.size() >= MIN_ROWS_TO_SHARE) {
            Arrays.fill(isShared, true);
            for (Object[] row : rows) {
                for (int column = 0; column < first.length; column++) {
                    isShared[column] = isShared[column] && Objects.equals(first[column], row[column]);
                }
            }
        }
        return isShared;
    }
}
