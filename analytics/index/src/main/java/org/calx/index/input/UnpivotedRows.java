package org.calx.index.input;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.table.LeftOut;
import org.calx.table.TimeForm;
import org.calx.table.internal.ColumnMap;

/** Turns a table with a column for each period of the day, or for each day, into one row for each price. */
final class UnpivotedRows implements Rows {
    private static final int MAX_TITLE_ROWS = 20;
    private static final int MIN_PERIODS = 23;

    /** Such as {@code 7}, {@code HE 07}, {@code Price hour 7}, {@code 07:00}, {@code 07 - 08}, {@code H7Q1} or {@code 时段7}. */
    private static final Pattern PERIOD = Pattern.compile(
            "(?i)(?:(?:price|lmp)[ _]?)?(?:(?<end>he|hour ending)|h|hr|hour|hora|ora|stunde|p|t|period|时段|第)?[ _]?"
                    + "(?<label>(?<number>\\d{1,3})(?:[ab]|q[1-4]|:\\d\\d(?::00)?)?(?: ?[-\u2013] ?\\d{1,2}(?::\\d\\d)?)?)(?:h|时段?|点|\\.0+)?");

    private static final Pattern WITHIN_DAY = Pattern.compile("([01]?\\d|2[0-3]):\\d\\d(:00)?|24:00(:00)?");

    private final Rows wide;
    private final int width;
    /** The period or day of each column of prices, by its place. */
    private final Map<Integer, String> labels;

    private final List<Integer> kept;
    private final List<String> header = new ArrayList<>();
    private final List<String> titles;
    private final Deque<String[]> pending = new ArrayDeque<>();

    private UnpivotedRows(Rows wide, List<String> names, List<String> titles) {
        this.wide = wide;
        this.titles = titles;
        width = names.size();
        Map<Integer, String> periods = periods(names);
        labels = periods.isEmpty() ? days(names) : periods;
        kept = IntStream.range(0, width)
                .filter(at -> !labels.containsKey(at))
                .boxed()
                .toList();
        kept.forEach(at -> header.add(names.get(at)));
        boolean namesEnds =
                names.stream().map(PERIOD::matcher).anyMatch(name -> name.matches() && name.group("end") != null);
        header.add(periods.isEmpty() ? "date" : namesEnds ? "hour ending" : "hour");
        header.add("price");
    }

    /** Opens a file; one of another layout gives its rows unchanged. */
    static Rows open(Path file) throws IOException {
        Rows rows = Rows.open(file).withUnitsApart();
        Rows result = null;
        try {
            result = unpivoted(rows);
        } finally {
            if (result == null) {
                rows.close();
            }
        }
        return result == null ? Rows.open(file).withUnitsApart() : result;
    }

    /** A header of numbers passes for data, so that a title above it is taken for the header. Null if rows were read in vain. */
    private static Rows unpivoted(Rows rows) throws IOException {
        List<String> titles = new ArrayList<>(rows.titles());
        List<String> names = rows.header();
        if (days(names).size() > 1 && !TimeForm.isTime(names.getFirst())) {
            return new UnpivotedRows(rows, names, titles);
        }
        if (periods(names).isEmpty()
                && names.stream().filter(name -> !name.isEmpty()).count() >= MIN_PERIODS) {
            return rows;
        }
        for (int row = 0; periods(names).isEmpty(); row++) {
            String[] cells = row < MAX_TITLE_ROWS ? rows.next() : null;
            if (cells == null) {
                return null;
            }
            titles.add(String.join(" ", names));
            names = ColumnMap.apply(List.of(cells));
        }
        return new UnpivotedRows(rows, names, titles);
    }

    /** Empty unless the names count through a day. */
    private static Map<Integer, String> periods(List<String> names) {
        Map<Integer, String> periods = new TreeMap<>();
        Set<Integer> numbers = new HashSet<>();
        for (int at = 0; at < names.size(); at++) {
            Matcher period = PERIOD.matcher(names.get(at).strip());
            if (period.matches()) {
                periods.put(at, period.group("label"));
                numbers.add(Integer.valueOf(period.group("number")));
            }
        }
        // The day on which the clock goes forward lacks an hour.
        return IntStream.rangeClosed(1, MIN_PERIODS).filter(numbers::contains).count() >= MIN_PERIODS - 1
                ? periods
                : Map.of();
    }

    private static Map<Integer, String> days(List<String> names) {
        Map<Integer, String> days = new TreeMap<>();
        IntStream.range(0, names.size())
                .filter(at -> TimeForm.isTime(names.get(at)))
                .forEach(at -> days.put(at, names.get(at)));
        return days;
    }

    @Override
    public List<String> header() {
        return header;
    }

    /** The file has no name for the column of prices. */
    @Override
    public List<String> writtenHeader() {
        return Stream.concat(header.stream().limit(header.size() - 1L), Stream.of(""))
                .toList();
    }

    /** All columns of prices become one, so they must agree. */
    @Override
    public List<String> units() {
        List<String> all = wide.units();
        List<String> ofPrices = labels.keySet().stream()
                .filter(at -> at < all.size() && !all.get(at).isEmpty())
                .map(all::get)
                .distinct()
                .toList();
        if (ofPrices.size() > 1) {
            throw new IllegalArgumentException("its prices have different units: " + String.join(", ", ofPrices));
        }
        List<String> units = new ArrayList<>(Collections.nCopies(header.size() - 1, ""));
        units.add(String.join("", ofPrices));
        return units;
    }

    @Override
    public List<String> titles() {
        return titles;
    }

    @Override
    public String[] next() throws IOException {
        while (pending.isEmpty()) {
            String[] cells = wide.next();
            if (cells == null) {
                return null;
            }
            if (cells.length != width) {
                throw new IllegalArgumentException(
                        "line " + line() + " has " + cells.length + " cells where the header has " + width);
            }
            labels.forEach((column, label) -> {
                // An empty period still shows how the day is labelled, but most days have no 25th hour.
                if (!UserTable.isAbsent(cells[column])
                        || WITHIN_DAY.matcher(label).matches()) {
                    pending.add(Stream.concat(kept.stream().map(at -> cells[at]), Stream.of(label, cells[column]))
                            .toArray(String[]::new));
                }
            });
        }
        return pending.remove();
    }

    @Override
    public long line() {
        return wide.line();
    }

    @Override
    public List<LeftOut> leftOut() {
        return wide.leftOut();
    }

    @Override
    public void close() throws IOException {
        wide.close();
    }
}
