package org.calx.index.power;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.index.DecimalMicros;
import org.calx.index.input.InputException;
import org.calx.index.input.UserTable;
import org.calx.table.ClockText;
import org.calx.table.Decimals;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;

/**
 * Reads files of electricity prices as SMARD, ENTSO-E, Nord Pool and Energy-Charts write them, and tables with a column of times and one of
 * prices ({@code docs/reference/cli.md}, index power). Rows may stand in any order.
 *
 * <p>A zone that a file holds for several countries, or from several auctions, is read for the first.
 */
public final class PowerPriceReader {
    /** Most rows of a file. */
    public static final int MAX_ROWS = 5_000_000;

    private static final int MOST_MINUTES = 25 * 60;

    private final UserTable table;
    private final PowerColumns columns;
    private final TimeForm form;
    private final String zoneOfFile;
    private final ZoneId time;
    private final DeliveryClock clock;
    /** By name in capitals: a zone is the same however a row spells it, and has the name of its first row. */
    private final Map<String, ZonePrices> zones = new LinkedHashMap<>();

    private final Map<String, String> firstOfZone = new HashMap<>();

    private PowerPriceReader(UserTable table, PowerColumns columns, TimeForm form, String zoneOfFile, ZoneId time) {
        this.table = table;
        this.columns = columns;
        this.form = form;
        this.zoneOfFile = zoneOfFile;
        this.time = time;
        this.clock = new DeliveryClock(time);
    }

    /** As {@link #read(Path, String, ZoneId, Consumer, Consumer)}, telling nobody what was sorted, bridged or left out. */
    public static void read(Path file, String zoneOfFile, ZoneId time, Consumer<PowerPrice> sink) {
        read(file, zoneOfFile, time, sink, _ -> {});
    }

    /**
     * Gives every price to the sink, zone by zone, the oldest first.
     *
     * @param zoneOfFile name of the zone where the file names none
     * @param time local time of the file
     * @param notices takes what a user should know of the file's times, a line each
     * @throws InputException if the file cannot be read
     */
    public static void read(
            Path file, String zoneOfFile, ZoneId time, Consumer<PowerPrice> sink, Consumer<String> notices) {
        TimeForm form = form(file);
        Map<String, ZonePrices> zones = UserTable.read(file, notices, table -> {
            PowerPriceReader reader = new PowerPriceReader(table, columns(file, table), form, zoneOfFile, time);
            reader.readRows();
            return reader.zones;
        });
        if (zones.isEmpty()) {
            throw new InputException(file + " has no prices; it needs a header line and rows with prices after it");
        }
        zones.values().forEach(zone -> zone.give(sink, notice -> notices.accept(file + ": " + notice)));
    }

    private static PowerColumns columns(Path file, UserTable table) {
        PowerColumns columns = PowerColumns.of(table.header());
        if (columns.start() < 0 || columns.prices().isEmpty()) {
            throw new InputException(file + " has the columns " + String.join(",", table.header())
                    + "; one of times (start_utc, mtu, timestamp_local, date) and one of prices are needed");
        }
        return columns;
    }

    /** Whether day or month comes first in 01/02/2025 is known from the whole column. */
    private static TimeForm form(Path file) {
        return UserTable.read(file, table -> {
            PowerColumns columns = columns(file, table);
            String[] first = table.next();
            if (columns.isDayFirst()) {
                return TimeForm.of(List.of("31/12/2025"));
            }
            if (first == null || !first[columns.start()].matches("[0-9]{1,2}[/-].*")) {
                return TimeForm.of(List.of());
            }
            return TimeForm.of(() -> table.column(columns.start(), first));
        });
    }

    private void readRows() throws IOException {
        for (String[] cells = table.next(); cells != null; cells = table.next()) {
            if (table.row() > MAX_ROWS) {
                throw table.fault("more than " + MAX_ROWS + " rows");
            }
            try {
                if (!isUnits(cells)) {
                    add(cells);
                }
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                throw table.fault(e.getMessage());
            }
        }
    }

    /** Energy-Charts has a second line of its header with the units. */
    private boolean isUnits(String[] cells) {
        String price = cells[columns.prices().getFirst().column()];
        return table.row() == 1 && cells[columns.start()].isEmpty() && price.matches(".*\\p{L}.*");
    }

    private void add(String[] cells) {
        String zone = columns.zone() < 0 ? null : ZoneNames.ofCell(cells[columns.zone()]);
        if (!isFirst(zone, columns.country(), cells) || !isFirst(zone, columns.sequence(), cells)) {
            return;
        }
        TableTime start = form.read(cells[columns.start()]);
        boolean isUniversal = columns.isUniversal() || start.offset() != null;
        long from = isUniversal ? seconds(start.start(), start) : DeliveryClock.local(start.start());
        long to = start.end() == null
                ? ZonePrices.OPEN
                : isUniversal ? seconds(start.end(), start) : DeliveryClock.local(start.end());
        if (columns.from() >= 0 && !isUniversal) {
            String[] period = cells[columns.from()].split("\\s+[-\u2013]\\s+");
            int minute = minuteOfDay(period[0]);
            from = DeliveryClock.local(start.day(), minute);
            clock.note(from);
            String until = columns.to() >= 0 ? cells[columns.to()] : period.length > 1 ? period[1] : "";
            // 23:00 - 00:00 ends on the next day.
            int end = until.isEmpty() ? 0 : minuteOfDay(until);
            boolean isNextDay = end == 0 && minute > 0;
            to = until.isEmpty()
                    ? ZonePrices.OPEN
                    : DeliveryClock.local(start.day().plusDays(isNextDay ? 1 : 0), end);
        } else if (columns.end() >= 0) {
            TableTime end = form.read(cells[columns.end()]);
            to = isUniversal ? seconds(end.start(), end) : DeliveryClock.local(end.start());
        } else if (columns.length() >= 0 && isUniversal) {
            to = from + 60L * minutes(cells[columns.length()]);
        }
        for (PowerColumns.Price price : columns.prices()) {
            String cell = cells[price.column()];
            if (!UserTable.isAbsent(cell)) {
                String name = zone != null ? zone : price.zone() != null ? price.zone() : zoneOfFile;
                zones.computeIfAbsent(
                                name.toUpperCase(Locale.ROOT),
                                _ -> new ZonePrices(name, time, isUniversal ? null : clock))
                        .add(from, to, micros(cell));
            }
        }
    }

    /** Whether a cell is what the zone's first row had there. */
    private boolean isFirst(String zone, int column, String[] cells) {
        return column < 0 || cells[column].equals(firstOfZone.computeIfAbsent(zone + " " + column, _ -> cells[column]));
    }

    private static long seconds(LocalDateTime clock, TableTime of) {
        return clock.toEpochSecond(of.offset() == null ? ZoneOffset.UTC : of.offset());
    }

    private static int minutes(String cell) {
        int minutes = Integer.parseInt(cell);
        if (minutes < 1 || minutes > MOST_MINUTES) {
            throw new IllegalArgumentException("a price lasts 1 to " + MOST_MINUTES + " minutes, not " + cell);
        }
        return minutes;
    }

    /** Of 13:15, or of 13 alone. */
    private static int minuteOfDay(String text) {
        return text.matches("[0-9]{1,2}")
                ? Integer.parseInt(text) * 60
                : ClockText.of(text).minuteOfDay();
    }

    private static long micros(String cell) {
        return DecimalMicros.parse(cell)
                .orElseThrow(() -> new IllegalArgumentException("price " + Decimals.refusalOfCell(cell)));
    }
}
