package org.calx.analytics.internal.bill;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.BillFormat.Role;
import org.calx.index.input.UserTable;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;

/** The days that a file's rows cover. They stay text until the end, because only all of them show whether the day or the month is first. */
final class BillDays {
    private static final int WEEK_DAYS = 7;
    private static final int MAX_CHARGE_YEARS = 5;
    private static final int ISO_DAY = "2026-10-01".length();
    private static final int ISO_MONTH = "2026-10".length();

    /** Azure writes the month first. */
    private static final TimeForm AMERICAN = TimeForm.of(List.of("12/31/2026"));

    private final UserTable table;
    private final BillRow row;
    private final Set<String> starts = new HashSet<>();
    private final Set<String> ends = new HashSet<>();
    private final Set<Written> periods = new HashSet<>();
    private final NavigableSet<LocalDate> startDays = new TreeSet<>();
    private TimeForm fileForm;
    private boolean isMonthly;
    private boolean isWeekly;

    /** A row's period; a missing part is empty. */
    record Written(String start, String end, boolean isEndIncluded) {}

    /** Both days are included. */
    record Span(LocalDate first, LocalDate last) {
        Stream<LocalDate> days() {
            return first.datesUntil(last.plusDays(1));
        }
    }

    BillDays(UserTable table, BillRow row) {
        this.table = table;
        this.row = row;
    }

    /** Notes the current row's period. */
    Written add() {
        String end = row.isOneOff() ? "" : row.text(Role.END);
        Written period = new Written(
                day(row.bookedTime()),
                day(end),
                row.format == BillFormat.GOOGLE && end.indexOf(':') < 0 || end.contains("23:59:59"));
        if (!period.start.isEmpty() && starts.add(period.start)) {
            requireTime(period.start);
        }
        return period;
    }

    /** Notes that the file covers a whole period. Only usage shows that, since a fee can be for days to come. */
    void cover(Written period) {
        if (!period.start.isEmpty() && periods.add(period) && !period.end.isEmpty() && ends.add(period.end)) {
            requireTime(period.end);
        }
    }

    int size() {
        return starts.size() + periods.size();
    }

    /** Ends the reading, and returns all that the file covers. */
    List<Span> finish() {
        if (starts.isEmpty()) {
            throw new IllegalArgumentException("has no charge with a date");
        }
        fileForm = form();
        starts.forEach(text -> startDays.add(date(fileForm, text)));
        isMonthly = row.format == BillFormat.TABLE
                ? startDays.stream().map(YearMonth::from).distinct().count() == startDays.size()
                        && startDays.stream().noneMatch(day -> startDays.contains(day.plusDays(1)))
                : startDays.size() > 1 && startDays.stream().allMatch(day -> day.getDayOfMonth() == 1);
        isWeekly = row.format == BillFormat.TABLE
                && startDays.headSet(startDays.last()).stream()
                        .allMatch(day -> day.plusWeeks(1).equals(startDays.higher(day)));
        if (periods.isEmpty()) {
            starts.forEach(start -> periods.add(new Written(start, "", false)));
        }
        List<Span> spans = new ArrayList<>(periods.stream().map(this::span).toList());
        spans.add(new Span(startDays.last(), startDays.last()));
        return spans;
    }

    /** A row without an end lasts until the file's next date in its month. */
    Span span(Written period) {
        LocalDate first = date(fileForm, period.start);
        LocalDate monthEnd = YearMonth.from(first).atEndOfMonth();
        if (!period.end.isEmpty()) {
            LocalDate last = date(fileForm, period.end).minusDays(period.isEndIncluded ? 0 : 1);
            if (last.isAfter(first.plusYears(MAX_CHARGE_YEARS))) {
                throw new IllegalArgumentException("has a charge from " + first + " to " + last
                        + ", which is more than " + MAX_CHARGE_YEARS + " years");
            }
            boolean isCut =
                    row.format == BillFormat.GOOGLE && last.isAfter(monthEnd) && last.isBefore(monthEnd.plusWeeks(1));
            return new Span(first, last.isBefore(first) ? first : isCut ? monthEnd : last);
        }
        if (isMonthly || period.start.length() == ISO_MONTH) {
            return new Span(first.withDayOfMonth(1), monthEnd);
        }
        if (isWeekly) {
            return new Span(first, first.plusDays(WEEK_DAYS - 1));
        }
        LocalDate next = startDays.higher(first);
        return new Span(first, next == null ? first : next.isAfter(monthEnd) ? monthEnd : next.minusDays(1));
    }

    /** A commitment's last day, from a month, a day or the time at which it ends. */
    Optional<LocalDate> lastDay(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        LocalDate day = date(TimeForm.of(List.of(text)).orElse(fileForm), text);
        return Optional.of(
                text.length() == ISO_MONTH
                        ? YearMonth.from(day).atEndOfMonth()
                        : day.minusDays(text.contains("00:00:00") ? 1 : 0));
    }

    private void requireTime(String text) {
        if (!TimeForm.isTime(text)) {
            throw table.fault("'" + text + "' is not " + TimeForm.ALLOWED);
        }
    }

    /** Cuts an ISO time to its day, unless its offset may move it to another. */
    String day(String time) {
        boolean isIso = time.length() > ISO_DAY && time.charAt(ISO_MONTH) == '-' && time.charAt("2026".length()) == '-';
        boolean mayMove = isBilledInUtc() && (time.indexOf('+') > 0 || time.lastIndexOf('-') > ISO_DAY);
        return isIso && !mayMove ? time.substring(0, ISO_DAY) : time;
    }

    private boolean isBilledInUtc() {
        return row.format == BillFormat.FOCUS || row.format == BillFormat.AWS;
    }

    private TimeForm form() {
        TimeForm found =
                TimeForm.of(Stream.concat(starts.stream(), ends.stream()).toList());
        if (row.format != BillFormat.AZURE) {
            return found;
        }
        // Several months without a day above 12 are rather one month, which a spreadsheet has saved with the day first.
        TimeForm american = found.orElse(AMERICAN);
        long months = starts.stream()
                .map(text -> YearMonth.from(date(american, text)))
                .distinct()
                .count();
        return months == 1 ? american : found;
    }

    private LocalDate date(TimeForm form, String text) {
        TableTime time = form.read(text);
        return time.offset() == null || !isBilledInUtc()
                ? time.day()
                : LocalDate.ofInstant(time.start().toInstant(time.offset()), ZoneOffset.UTC);
    }
}
