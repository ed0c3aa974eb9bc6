package org.calx.index.times;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.index.times.DayPeriods.Naming;
import org.calx.table.Columns;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;
import org.calx.table.Truth;

/**
 * The time of each row of a price file: a column of times, or a column of days beside one of hours or periods. Every command that reads
 * prices over time goes through this class, so that all read the same file alike.
 */
public final class RowTimes {
    private static final Pattern START = Pattern.compile(
            "timefrom|from|anfang|von|start(time|hour)?|hour(beginning|starting|start)|hb|(开始|起始)(时间|时刻)");
    private static final Pattern END =
            Pattern.compile("(hour|hr|interval|time|period)(ending|end).*|he|endhour|(结束|截止)(时间|时刻)"
                    + "|(hours?|time)\\((hour|interval|period)?(ending|end|he)\\)");
    private static final Pattern HOUR = Pattern.compile(
            "(hours?|time|mtu|uhrzeit|stunde|hora|ora|heure|uur|hodina|godzina)(\\(.*)?|hr|deliveryhour|oprhr|(小时|时刻|时间点?|时点)([/(]?(time|hour)\\)?)?");
    private static final Pattern PERIOD =
            Pattern.compile("(settlement|trading|delivery)?(period|interval)(\\(.*)?|periodo|perioda|position|时段");
    private static final Pattern UNTIL =
            Pattern.compile("timeto|to|ende|bis|end(time|hour)?|hour(ending|end)|(结束|截止)(时间|时刻)");
    private static final Pattern QUARTER = Pattern.compile("deliveryinterval|quarter");
    private static final Pattern REPEATED = Pattern.compile("repeatedhour(flag)?|dstflag");
    private static final Pattern DAY_FIRST = Pattern.compile("mtu.*|time\\(cet.*|.*datum.*|fecha");
    private static final Pattern DAY_OR_MONTH_FIRST = Pattern.compile("[0-9]{1,2}[/-].*");
    private static final Pattern MIDNIGHT =
            Pattern.compile("[^:]*[ T](0?0:00(:00(\\.0+)?)?(Z| ?[+-][0-9:]+)?|12:00(:00)? ?AM)");
    private static final Pattern SERIAL = Pattern.compile("[2-6][0-9]{4}(\\.[0-9]+)?");
    private static final LocalDateTime SERIAL_ZERO = LocalDateTime.parse("1899-12-30T00:00");
    private static final int DATE_LENGTH = "31/12/2025".length();
    private static final int NONE = -1;
    private static final int QUARTERS = 4;

    private final List<String> header;
    private final int time;
    private final ZoneId zone;
    private final int repeated;
    private final Map<String, PeriodLabel> parsed = new HashMap<>();
    private int clock;
    private int until = NONE;
    private int quarter = NONE;
    private TimeForm form;
    private DayPeriods periods;

    private RowTimes(List<String> header, int time, int clock, ZoneId zone) {
        this.header = header;
        this.time = time;
        this.clock = clock;
        String name = header.get(time).toLowerCase(Locale.ROOT);
        this.zone = name.contains("utc") || name.contains("gmt") ? ZoneOffset.UTC : zone;
        repeated = place(header, REPEATED, null);
    }

    /** The column that holds hours or periods of the day in this row; -1 if there is none. */
    public static int hourColumn(List<String> header, String[] row) {
        return IntStream.of(
                        place(header, START, row),
                        place(header, END, row),
                        place(header, HOUR, row),
                        place(header, PERIOD, row))
                .filter(at -> at >= 0)
                .findFirst()
                .orElse(NONE);
    }

    /**
     * Finds out how a file writes its times.
     *
     * @param time the column of times or days
     * @param hour the column of hours ({@link #hourColumn}), or -1
     * @param zone local time of the file
     * @param first the first row
     * @param rows all rows; they are read once, and only if the first does not tell enough
     * @param mayBeDaily whether the column of hours is ignored if it does not divide the days, as when it counts hours of use
     * @throws IllegalArgumentException if the hours can be read in two ways
     */
    public static RowTimes of(
            List<String> header,
            int time,
            int hour,
            ZoneId zone,
            String[] first,
            Iterable<String[]> rows,
            boolean mayBeDaily) {
        RowTimes times = new RowTimes(header, time, hour, zone);
        if (hour >= 0) {
            times.until = times.naming() == Naming.START ? place(header, UNTIL, first) : NONE;
            int divided = place(header, QUARTER, first);
            times.quarter = divided == hour ? NONE : divided;
        }
        boolean needsAll = hour >= 0 || DAY_OR_MONTH_FIRST.matcher(first[time]).matches();
        times.survey(needsAll ? rows : List.of(), mayBeDaily);
        return times;
    }

    private void survey(Iterable<String[]> rows, boolean mayBeDaily) {
        Set<String> dates = new HashSet<>();
        Map<String, Set<PeriodLabel>> byCell = new HashMap<>();
        for (String[] cells : rows) {
            dates.add(cells[time].substring(0, Math.min(DATE_LENGTH, cells[time].length())));
            if (clock >= 0 && hasTimeOfDay(cells[time])) {
                clock = NONE;
            }
            try {
                if (clock >= 0) {
                    PeriodLabel label = label(cells);
                    byCell.computeIfAbsent(cells[time], _ -> new HashSet<>()).add(label);
                }
            } catch (IllegalArgumentException _) {
                // Rejected with its row when that is read.
            }
        }
        form = form(dates);
        if (clock >= 0 && (!mayBeDaily || dividesDays(byCell))) {
            Map<LocalDate, Set<PeriodLabel>> byDay = new HashMap<>();
            byCell.forEach((cell, labels) -> {
                try {
                    byDay.computeIfAbsent(parse(cell).day(), _ -> new HashSet<>())
                            .addAll(labels);
                } catch (IllegalArgumentException _) {
                    // Likewise.
                }
            });
            periods = new DayPeriods(header.get(clock), naming(), zone, byDay);
        }
    }

    private static boolean hasTimeOfDay(String cell) {
        return cell.contains(":") && !MIDNIGHT.matcher(cell).matches();
    }

    private static boolean dividesDays(Map<String, Set<PeriodLabel>> byDay) {
        IntSummaryStatistics numbers = byDay.values().stream()
                .flatMap(Set::stream)
                .filter(PeriodLabel::isNumber)
                .mapToInt(PeriodLabel::value)
                .distinct()
                .summaryStatistics();
        boolean isConsecutive =
                numbers.getCount() == 0 || numbers.getCount() == numbers.getMax() - numbers.getMin() + 1;
        return isConsecutive && byDay.values().stream().anyMatch(labels -> labels.size() > 1);
    }

    /** Where the dates do not show whether day or month comes first, the header may. */
    private TimeForm form(Set<String> dates) {
        TimeForm shown = TimeForm.of(dates);
        if (DAY_FIRST.matcher(Columns.key(header.get(time))).matches()) {
            return shown.orElse(TimeForm.of(List.of("31/12/2025")));
        }
        return HeaderClock.of(header).filter(HeaderClock::isMonthFirst).isPresent()
                ? shown.orElse(TimeForm.of(List.of("12/31/2025")))
                : shown;
    }

    private Naming naming() {
        String name = Columns.key(header.get(clock));
        if (START.matcher(name).matches()) {
            return Naming.START;
        }
        if (END.matcher(name).matches() || "deliveryhour".equals(name) && place(header, REPEATED, null) >= 0) {
            return Naming.END;
        }
        return HOUR.matcher(name).matches() ? Naming.HOUR : Naming.PERIOD;
    }

    private PeriodLabel label(String[] cells) {
        PeriodLabel label = label(cells, clock);
        if (until >= 0 && !cells[until].isEmpty()) {
            return label.until(label(cells, until));
        }
        if (quarter < 0) {
            return label;
        }
        int which = label(cells, quarter).value();
        if (which < 1 || which > QUARTERS) {
            throw new IllegalArgumentException(
                    header.get(quarter) + " '" + cells[quarter] + "' is not a quarter-hour from 1 to 4");
        }
        return label.inQuarter(which);
    }

    private PeriodLabel label(String[] cells, int column) {
        try {
            return parsed.computeIfAbsent(cells[column], PeriodLabel::of);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(header.get(column) + " " + e.getMessage(), e);
        }
    }

    /**
     * The time of a row. It has an offset where the file gives one, is in universal time, or marks the hour that the clock repeats.
     *
     * @throws IllegalArgumentException if the row has no time
     */
    public TableTime read(String[] cells) {
        TableTime read = parse(cells[time]);
        if (periods != null) {
            read = periods.time(read.day(), label(cells));
        }
        if (read.offset() != null) {
            return read;
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(read.start());
        ZoneOffset offset = zone == ZoneOffset.UTC ? ZoneOffset.UTC : null;
        if (repeated >= 0) {
            boolean isRepeated = isRepeated(cells);
            offset = offsets.size() > 1 ? offsets.get(isRepeated ? 1 : 0) : offset;
        }
        return new TableTime(read.start(), read.end(), offset, read.precision());
    }

    /** Spreadsheets cut a serial's decimals, so it is rounded to the minute. */
    private TableTime parse(String cell) {
        if (!SERIAL.matcher(cell).matches()) {
            return form.read(cell);
        }
        LocalDateTime start = SERIAL_ZERO.plusMinutes(
                Math.round(Double.parseDouble(cell) * Duration.ofDays(1).toMinutes()));
        return new TableTime(
                start, null, null, cell.contains(".") ? TableTime.Precision.TIME : TableTime.Precision.DAY);
    }

    private boolean isRepeated(String[] cells) {
        try {
            return Truth.of(cells[repeated]);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(header.get(repeated) + " " + e.getMessage(), e);
        }
    }

    /** How the column of times writes them, for further columns of the file. */
    public TimeForm form() {
        return form;
    }

    /** Whether a column of hours divides the days. */
    public boolean hasHours() {
        return periods != null;
    }

    /** Whether the column of hours holds times of day that {@link #read} gives as written, though they may be the ends of periods. */
    public boolean hasClockStamps() {
        return hasHours() && quarter < 0 && periods.areStamps();
    }

    /** Whether the column of hours shows that it names the ends of periods. */
    public boolean hasHoursByEnd() {
        return hasHours() && periods.areEnds();
    }

    /** Whether a column is part of the rows' times. */
    public boolean uses(int column) {
        return column == time
                || column == repeated
                || hasHours() && (column == clock || column == until || column == quarter);
    }

    /** The time of a row as the file writes it. */
    public String written(String[] cells) {
        return hasHours() ? cells[time] + " " + cells[clock] : cells[time];
    }

    /** @param row in which the column must hold a label; null if any content will do */
    private static int place(List<String> header, Pattern names, String[] row) {
        return IntStream.range(0, header.size())
                .filter(at -> names.matcher(Columns.key(header.get(at))).matches())
                .filter(at -> row == null || PeriodLabel.isLabel(row[at]))
                .findFirst()
                .orElse(NONE);
    }
}
