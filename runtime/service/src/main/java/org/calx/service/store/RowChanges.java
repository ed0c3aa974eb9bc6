package org.calx.service.store;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The rows that differ between two states of a store, as a stream. Applying it twice gives the same result as once. */
public final class RowChanges {
    private static final int ROWS_AT_ONCE = 2_000;

    private enum Section {
        END,
        DELETE,
        PUT
    }

    private enum Cell {
        NULL,
        LONG,
        DOUBLE,
        TEXT,
        BYTES
    }

    private RowChanges() {}

    static void write(
            Connection connection,
            Transaction reading,
            ChangeLog.Position since,
            ChangeLog.Position now,
            DataOutput out)
            throws IOException {
        for (var last : now.ids().entrySet()) {
            long after = since.ids().get(last.getKey());
            if (last.getValue() > after) {
                try {
                    writeTable(connection, reading, last.getKey(), after, out);
                } catch (SQLException e) {
                    throw new StoreException(last.getKey() + " cannot be read: " + e.getMessage(), e);
                }
            }
        }
        out.writeByte(Section.END.ordinal());
    }

    private static void writeTable(Connection connection, Transaction reading, String table, long after, DataOutput out)
            throws IOException, SQLException {
        List<String> keys = Tables.primaryKey(reading, table).keySet().stream()
                .map(Tables::quote)
                .toList();
        String name = Tables.quote(table);
        if (keys.isEmpty()) {
            // One row without columns deletes all, and then the whole table follows.
            writeHead(out, Section.DELETE, table, List.of());
            out.writeBoolean(true);
            out.writeBoolean(false);
            writeRows(connection, "SELECT * FROM " + name, Section.PUT, table, out);
            return;
        }
        String list = String.join(", ", keys);
        String changed = "SELECT %s FROM %s c WHERE %s > %d"
                .formatted(list, Tables.quote(ChangeLog.PREFIX + table), ChangeLog.ID, after);
        String same = keys.stream().map(key -> "t." + key + " = c." + key).collect(Collectors.joining(" AND "));
        String gone = changed + " AND NOT EXISTS (SELECT 1 FROM " + name + " t WHERE " + same + ")";
        writeRows(connection, gone, Section.DELETE, table, out);
        // CROSS JOIN makes SQLite start from the changes; it has no statistics to choose by.
        String present =
                "SELECT t.* FROM (%s GROUP BY %s) c CROSS JOIN %s t WHERE %s".formatted(changed, list, name, same);
        writeRows(connection, present, Section.PUT, table, out);
    }

    private static void writeRows(Connection connection, String query, Section section, String table, DataOutput out)
            throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(ROWS_AT_ONCE);
            ResultSet row = statement.executeQuery(query);
            List<String> columns = new ArrayList<>();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                columns.add(row.getMetaData().getColumnLabel(i));
            }
            writeHead(out, section, table, columns);
            while (row.next()) {
                out.writeBoolean(true);
                for (int i = 1; i <= columns.size(); i++) {
                    writeCell(out, row.getObject(i));
                }
            }
            out.writeBoolean(false);
        }
    }

    private static void writeHead(DataOutput out, Section section, String table, List<String> columns)
            throws IOException {
        out.writeByte(section.ordinal());
        out.writeUTF(table);
        out.writeShort(columns.size());
        for (String column : columns) {
            out.writeUTF(column);
        }
    }

    private static void writeCell(DataOutput out, Object value) throws IOException {
        switch (value) {
            case null -> out.writeByte(Cell.NULL.ordinal());
            case Boolean flag -> writeCell(out, flag ? 1 : 0);
            case Short _, Integer _, Long _ -> {
                out.writeByte(Cell.LONG.ordinal());
                out.writeLong(((Number) value).longValue());
            }
            case Float _, Double _ -> {
                out.writeByte(Cell.DOUBLE.ordinal());
                out.writeDouble(((Number) value).doubleValue());
            }
            case String text -> writeBytes(out, Cell.TEXT, text.getBytes(StandardCharsets.UTF_8));
            case byte[] bytes -> writeBytes(out, Cell.BYTES, bytes);
            default -> throw new StoreException("a " + value.getClass().getSimpleName() + " cannot be copied", null);
        }
    }

    private static void writeBytes(DataOutput out, Cell kind, byte[] bytes) throws IOException {
        out.writeByte(kind.ordinal());
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Applies what {@link Snapshot#writeChanges} wrote to a SQLite copy, all or nothing. */
    public static void apply(DataInput in, Store copy) {
        copy.transact(transaction -> {
            try {
                for (int section = in.readByte(); section != Section.END.ordinal(); section = in.readByte()) {
                    applySection(in, Section.values()[section], transaction);
                }
                return null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /**
     * Applies a file of such streams, one after another, in one transaction. Internal: not a supported API.
     *
     * @throws IOException if the file cannot be opened
     */
    public static void applyAll(Path file, Store copy) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            copy.transact(transaction -> {
                try {
                    for (int section = in.read(); section >= 0; section = in.read()) {
                        if (section != Section.END.ordinal()) {
                            applySection(in, Section.values()[section], transaction);
                        }
                    }
                    return null;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    private static void applySection(DataInput in, Section section, Transaction transaction) throws IOException {
        String table = Tables.quote(in.readUTF());
        List<String> columns = new ArrayList<>();
        for (int left = in.readShort(); left > 0; left--) {
            columns.add(Tables.quote(in.readUTF()));
        }
        // REPLACE also removes a row that still has another's unique value. That row has changed too, so it is in the
        // stream.
        String sql = section == Section.PUT
                ? "INSERT OR REPLACE INTO %s (%s) VALUES (%s)"
                        .formatted(
                                table,
                                String.join(", ", columns),
                                String.join(", ", Collections.nCopies(columns.size(), "?")))
                : "DELETE FROM " + table + " WHERE TRUE"
                        + columns.stream().map(key -> " AND " + key + " = ?").collect(Collectors.joining());
        List<Object[]> rows = new ArrayList<>();
        while (in.readBoolean()) {
            Object[] cells = new Object[columns.size()];
            for (int i = 0; i < cells.length; i++) {
                cells[i] = readCell(in);
            }
            if (cells.length == 0) {
                transaction.update(sql);
            } else if (rows.add(cells) && rows.size() == ROWS_AT_ONCE) {
                transaction.batch(sql, rows);
                rows.clear();
            }
        }
        transaction.batch(sql, rows);
    }

    private static Object readCell(DataInput in) throws IOException {
        return switch (Cell.values()[in.readByte()]) {
            case NULL -> null;
            case LONG -> in.readLong();
            case DOUBLE -> in.readDouble();
            case TEXT -> new String(readBytes(in), StandardCharsets.UTF_8);
            case BYTES -> readBytes(in);
        };
    }

    private static byte[] readBytes(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }
}
