package org.calx.index.input;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.row.PqList;
import dev.hardwood.row.StructAccessor;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.ColumnSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The rows of a Parquet file; numbers become the shortest decimal text that names them. */
final class ParquetRows implements Rows {
    /** The names that writers give the inner levels of a list. */
    private static final Set<String> LIST_LEVELS = Set.of("list", "element", "item", "array", "bag", "array_element");

    private static final int MAX_REMEMBERED_TIMES = 20_000;

    /** Times repeat, and are dear to write. */
    private final Map<Temporal, String> times = new HashMap<>();

    private final Path path;
    private final ParquetFileReader file;
    private final RowReader rows;
    private final List<String> header;
    /** Each column's field names from the top; null if the table is read whole. */
    private final List<List<String>> paths;

    private ParquetRows(Path path, ParquetFileReader file) {
        this.path = path;
        this.file = file;
        this.rows = file.rowReader();
        this.header = file.getFileSchema().getColumns().stream()
                .map(ColumnSchema::name)
                .toList();
        this.paths = null;
    }

    private ParquetRows(Path path, ParquetFileReader file, List<List<String>> paths) {
        this.path = path;
        this.file = file;
        this.paths = paths;
        this.header = paths.stream().map(names -> String.join(".", names)).toList();
        String[] fields = paths.stream().map(List::getFirst).distinct().toArray(String[]::new);
        this.rows = file.buildRowReader()
                .projection(fields.length == 0 ? ColumnProjection.all() : ColumnProjection.columns(fields))
                .build();
    }

    /** Decodes only some columns, which may be nested. */
    static ParquetRows open(Path path, Predicate<String> isNeeded) {
        try {
            ParquetFileReader file = ParquetFileReader.open(InputFile.of(path));
            return new ParquetRows(
                    path,
                    file,
                    file.getFileSchema().getColumns().stream()
                            .map(column -> column.fieldPath().elements().stream()
                                    .filter(name -> column.maxRepetitionLevel() == 0 || !LIST_LEVELS.contains(name))
                                    .toList())
                            .filter(names -> isNeeded.test(String.join(".", names)))
                            .toList());
        } catch (IllegalArgumentException | IllegalStateException | IOException | UncheckedIOException e) {
            throw new InputException(path + " is not a Parquet file that can be read: " + e.getMessage(), e);
        }
    }

    private String nested(Object value, List<String> names, int depth) {
        return switch (value) {
            case null -> "";
            case StructAccessor struct ->
                struct.isNull(names.get(depth)) ? "" : nested(struct.getValue(names.get(depth)), names, depth + 1);
            case PqList list ->
                list.values().stream()
                        .map(item -> nested(item, names, depth))
                        .filter(item -> !item.isEmpty())
                        .map(BigDecimal::new)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .toPlainString();
            default -> text(value);
        };
    }

    static ParquetRows open(Path path) throws IOException {
        try {
            ParquetFileReader file = ParquetFileReader.open(InputFile.of(path));
            if (!file.getFileSchema().isFlatSchema()) {
                file.close();
                throw new InputException(path + " has nested columns; a flat table is needed");
            }
            return new ParquetRows(path, file);
        } catch (IllegalArgumentException | IllegalStateException | IOException | UncheckedIOException e) {
            throw new InputException(path + " is not a Parquet file that can be read: " + e.getMessage(), e);
        }
    }

    @Override
    public List<String> header() {
        return header;
    }

    @Override
    public String[] next() {
        try {
            return cells();
        } catch (InputException e) {
            throw e;
        } catch (RuntimeException e) {
            // The library decodes on its own threads, and wraps what they throw.
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            throw new InputException(path + " is a Parquet file that cannot be decoded: " + cause, e);
        }
    }

    private String[] cells() {
        if (!rows.hasNext()) {
            return null;
        }
        rows.next();
        String[] cells = new String[header.size()];
        for (int column = 0; column < cells.length; column++) {
            if (paths == null) {
                cells[column] = rows.isNull(column) ? "" : text(rows.getValue(column));
            } else {
                cells[column] = nested(rows, paths.get(column), 0);
            }
        }
        return cells;
    }

    private String text(Object value) {
        return switch (value) {
            case String text -> text;
            case Temporal time -> remembered(time);
            case Double number ->
                Double.isFinite(number) ? BigDecimal.valueOf(number).toPlainString() : "";
            case Float number -> Float.isFinite(number) ? new BigDecimal(number.toString()).toPlainString() : "";
            case BigDecimal number -> number.toPlainString();
            case Boolean flag -> flag ? "1" : "0";
            case byte[] bytes -> utf8(bytes);
            default -> value.toString();
        };
    }

    private String remembered(Temporal time) {
        if (times.size() > MAX_REMEMBERED_TIMES) {
            times.clear();
        }
        return times.computeIfAbsent(time, Object::toString);
    }

    /** Text that its writer did not mark as such. */
    private static String utf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new InputException("a Parquet column holds bytes that are no UTF-8 text", e);
        }
    }

    @Override
    public void close() throws IOException {
        rows.close();
        file.close();
    }
}
