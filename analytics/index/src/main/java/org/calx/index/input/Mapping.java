package org.calx.index.input;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.api.internal.file.Bundled;
import org.calx.api.internal.file.Unchecked;
import org.calx.index.ReferencePrices;
import org.calx.table.Columns;

/**
 * How the columns of a kind of file fill an {@link Observation}, read from a file in {@code mappings}.
 *
 * <p>{@code columns} are those that a file must have. A field's line names the column, or after a colon the value that all rows
 * have; {@code ?column:value} is the column where a file has it. Lines such as {@code model.H100_SXM=H100} translate single values.
 */
public final class Mapping {
    private static final String DAY_OF_FILE = ":day of the file";
    private static final String PROVIDER_OF_FILE = ":provider of the file";
    private static final Pattern NAMED = Pattern.compile("([a-z][a-z0-9]*).*?([0-9]{4}-[0-9]{2}-[0-9]{2}).*");
    /** Columns that a kind of file does not need, but that tell series apart where a file has them. */
    private static final Map<String, List<String>> OPTIONAL_COLUMNS =
            Map.of("region", List.of("region", "country", "location"), "currency", List.of("currency"));

    private final String name;
    private final List<String> columns;
    private final Map<String, String> fields = new HashMap<>();
    private final Map<String, Map<String, String>> translations = new HashMap<>();

    private Mapping(
            String name,
            List<String> columns,
            Map<String, String> fields,
            Map<String, Map<String, String>> translations) {
        this.name = name;
        this.columns = columns;
        this.fields.putAll(fields);
        this.translations.putAll(translations);
    }

    private Mapping(String name, Properties lines) {
        this.name = name;
        this.columns = List.of(lines.getProperty("columns").split(","));
        for (String key : lines.stringPropertyNames()) {
            int dot = key.indexOf('.');
            if (dot > 0) {
                translations
                        .computeIfAbsent(key.substring(0, dot), _ -> new HashMap<>())
                        .put(key.substring(dot + 1), lines.getProperty(key));
            } else if (!key.equals("columns")) {
                fields.put(key, lines.getProperty(key));
            }
        }
    }

    /** The mappings that the project carries. */
    public static List<Mapping> builtIn() {
        return Resources.lines("mappings/index.txt").stream().map(Mapping::read).toList();
    }

    /** The mapping with the most columns that a header has all of; empty if there is none. */
    static Optional<Mapping> forHeader(List<String> header) {
        return builtIn().stream()
                .filter(mapping -> mapping.columns.stream().allMatch(name -> Columns.place(header, name) >= 0))
                .max(Comparator.comparingInt(mapping -> mapping.columns.size()));
    }

    private static Mapping read(String name) {
        Properties lines = new Properties();
        String resource = "mappings/" + name + ".properties";
        Unchecked.run(() -> lines.load(new StringReader(Bundled.text(ReferencePrices.class, resource))));
        return new Mapping(name, lines);
    }

    /**
     * The mapping for one file: what {@code :day of the file} and {@code :provider of the file} stand for is taken from its name, such as
     * {@code aws-2026-07-14.csv}.
     *
     * @throws InputException if the name does not say it
     */
    Mapping of(Path file) {
        if (!fields.containsValue(DAY_OF_FILE)) {
            return this;
        }
        Matcher named = NAMED.matcher(String.valueOf(file.getFileName()));
        if (!named.matches()) {
            throw new InputException(
                    file + " is a catalogue (" + name + ") that says neither day nor provider; name the file"
                            + " after them, such as aws-2026-07-14.csv");
        }
        Mapping whole = new Mapping(name, columns, fields, translations);
        whole.fields.replaceAll((_, from) -> from.equals(DAY_OF_FILE)
                ? ":" + named.group(2)
                : from.equals(PROVIDER_OF_FILE) ? ":" + named.group(1) : from);
        return whole;
    }

    public String name() {
        return name;
    }

    public List<String> columns() {
        return columns;
    }

    /** Where the field comes from in files with this header. */
    Field field(String fieldName, List<String> header) {
        String from = fields.getOrDefault(fieldName, ":");
        Map<String, String> words = translations.getOrDefault(fieldName, Map.of());
        if (from.startsWith("?")) {
            String column = from.substring(1, from.indexOf(':'));
            from = Columns.place(header, column) >= 0 ? column : from.substring(from.indexOf(':'));
        }
        if (from.startsWith(":")) {
            from = OPTIONAL_COLUMNS.getOrDefault(fieldName, List.of()).stream()
                    .filter(column -> Columns.place(header, column) >= 0)
                    .findFirst()
                    .orElse(from);
        }
        return from.startsWith(":")
                ? new Field(-1, from.substring(1), words)
                : new Field(Columns.place(header, from), "", words);
    }

    boolean has(String fieldName) {
        return fields.containsKey(fieldName);
    }

    /** One field: a column, or the same value in all rows when {@code column} is below 0. */
    record Field(int column, String fixed, Map<String, String> words) {
        String of(String[] cells) {
            String text = column < 0 ? fixed : cells[column];
            return words.isEmpty() ? text : words.getOrDefault(text, text);
        }
    }

    @Override
    public String toString() {
        return name + " (" + String.join(",", columns) + ")";
    }
}
