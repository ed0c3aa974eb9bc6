package org.calx.analytics.internal.bill;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.BillFormat.Role;
import org.calx.analytics.internal.bill.CloudBill.GpuUsage;
import org.calx.analytics.internal.bill.GpuNames.Item;
import org.calx.analytics.internal.bill.GpuNames.Named;
import org.calx.index.input.UserTable;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.CurrencyText;
import org.calx.table.internal.Underlying;

/** Sums an export's GPU charges in one pass. Memory grows with its days and models, not with its rows. */
public final class BillReader {
    private static final int MAX_GROUPS = 200_000;
    private static final int MAX_NOTES = 20;
    private static final int ISO_DAY = "2026-10-01".length();
    private static final int ISO_MONTH = "2026-10".length();
    private static final BigDecimal HOUR_SECONDS = BigDecimal.valueOf(3_600);

    /** Azure writes the month first. */
    private static final TimeForm AMERICAN = TimeForm.of(List.of("12/31/2026"));

    private final UserTable table;
    private final BillRow row;
    private final GpuNames names = new GpuNames();
    private final Fingerprints fingerprints = new Fingerprints();
    private final String defaultCurrency;
    private final boolean isDefaultCertain;

    /** Days stay text until the end, because only all of them show whether the day or the month comes first. */
    private final Map<Group, Sum> sums = new HashMap<>();

    private final Set<String> starts = new HashSet<>();
    private final Set<String> ends = new HashSet<>();
    private final Map<String, BigDecimal> leftOut = new TreeMap<>();
    private boolean isEndIncluded;
    private boolean hasGpuOnly;
    private boolean hasFreeHours;
    private boolean isCurrencyAssumed;

    private record Group(String day, String model, String currency) {}

    private record Sum(BigDecimal gpuSeconds, BigDecimal cost) {
        Sum plus(Sum other) {
            return new Sum(gpuSeconds.add(other.gpuSeconds), cost.add(other.cost));
        }
    }

    private BillReader(UserTable table) {
        this.table = table;
        row = new BillRow(table);
        String costName = table.writtenHeader().get(row.places(Role.COST)[0]);
        List<String> codes =
                CurrencyText.statedIn(costName).map(CurrencyText::codes).orElse(List.of());
        defaultCurrency = codes.isEmpty() ? Underlying.PLAIN_CURRENCY : codes.getFirst();
        isDefaultCertain = codes.size() == 1;
    }

    /**
     * Reads CSV, which may be gzipped or zipped, or Parquet.
     *
     * @throws org.calx.index.input.InputException with the file, row and cause
     */
    public static CloudBill read(Path file) {
        List<String> notices = new ArrayList<>();
        CloudBill bill =
                UserTable.readColumns(file, BillFormat::isNeeded, notices::add, table -> new BillReader(table).read());
        return new CloudBill(
                bill.firstDay(),
                bill.lastDay(),
                bill.usage(),
                Stream.concat(bill.notes().stream(), notices.stream()).toList(),
                bill.fingerprints());
    }

    /**
     * Adds up the parts of an export.
     *
     * @throws IOException if a part is given twice, also as a copy, or if two exports overlap
     */
    public static CloudBill read(List<Path> files) throws IOException {
        return sum(files, files.stream().map(BillReader::read).toList());
    }

    /**
     * Adds up the files whose days overlap or follow each other, so that no bill claims the days of a gap.
     *
     * @return oldest first
     * @throws IOException if a part is given twice, also as a copy, or if two exports overlap
     */
    public static List<CloudBill> readPeriods(List<Path> files) throws IOException {
        List<CloudBill> parts = files.stream().map(BillReader::read).toList();
        List<List<Integer>> periods = new ArrayList<>();
        LocalDate lastDay = LocalDate.MIN;
        for (int at : IntStream.range(0, parts.size())
                .boxed()
                .sorted(Comparator.comparing(place -> parts.get(place).firstDay()))
                .toList()) {
            CloudBill part = parts.get(at);
            if (part.firstDay().isAfter(lastDay.plusDays(1))) {
                periods.add(new ArrayList<>());
            }
            periods.getLast().add(at);
            lastDay = part.lastDay().isAfter(lastDay) ? part.lastDay() : lastDay;
        }
        List<CloudBill> bills = new ArrayList<>();
        for (List<Integer> period : periods) {
            bills.add(sum(
                    period.stream().map(files::get).toList(),
                    period.stream().map(parts::get).toList()));
        }
        return bills;
    }

    private static CloudBill sum(List<Path> files, List<CloudBill> parts) throws IOException {
        for (int at = 0; at < parts.size(); at++) {
            for (int earlier = 0; earlier < at; earlier++) {
                if (parts.get(at).usage().equals(parts.get(earlier).usage())
                        && !parts.get(at).usage().isEmpty()
                        && Files.mismatch(files.get(at), files.get(earlier)) < 0) {
                    throw new IOException(
                            files.get(at) + " is the same as " + files.get(earlier) + ", and would count twice");
                }
            }
        }
        try {
            return CloudBill.sum(parts, at -> files.get(at).toString());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private CloudBill read() throws IOException {
        for (String[] cells = table.next(); cells != null; cells = table.next()) {
            row.set(cells);
            String day = day(row.bookedTime());
            if (!day.isEmpty() && starts.add(day)) {
                requireTime(day);
            }
            Named named = named(cells);
            if (named != null) {
                add(named, day);
            }
            if (starts.size() + ends.size() + sums.size() > MAX_GROUPS) {
                throw table.fault("more than " + MAX_GROUPS + " different dates and models; split the file");
            }
        }
        if (starts.isEmpty()) {
            throw new IllegalArgumentException("has no charge with a date");
        }
        return result();
    }

    private Named named(String[] cells) {
        if (row.format == BillFormat.TABLE) {
            String model = Accelerators.builtIn().name(row.text(Role.TEXT));
            if (model.isEmpty()) {
                throw table.fault("the model is missing");
            }
            return new Named(model, 1, Item.INSTANCE);
        }
        Named found = null;
        for (int place : row.places(Role.TEXT)) {
            Named named = names.of(cells[place]);
            if (named.model().isEmpty()) {
                continue;
            }
            // The first column has the instance that ran. A later one may name a reservation of another size.
            if (found == null || found.gpus() == 0 && named.gpus() > 0) {
                found = named;
            } else if (found.hasHours() && !named.hasHours()) {
                found = new Named(found.model(), found.gpus(), named.item());
            }
        }
        return found;
    }

    private void add(Named named, String day) {
        BillRow.Kind kind = row.kind();
        if (kind == BillRow.Kind.NONE
                || named.gpus() == 0 && row.text(Role.COST).isEmpty()) {
            return;
        }
        if (day.isEmpty()) {
            throw table.fault("the date is missing in a charge for GPUs");
        }
        String currency = currency();
        BigDecimal cost = row.cost();
        if (named.gpus() == 0) {
            leaveOut(currency + " for " + named.model() + ", whose GPUs are unknown", cost);
            return;
        }
        if (named.item() == Item.BLOCK) {
            leaveOut(currency + " for Capacity Blocks of " + named.model() + ", which AWS does not amortise", cost);
            return;
        }
        if (kind == BillRow.Kind.PREPAYMENT) {
            leaveOut(
                    currency + " prepaid for " + named.model() + ", which counts only where the export amortises it",
                    cost);
            return;
        }
        BigDecimal seconds =
                kind == BillRow.Kind.USAGE && named.hasHours() ? row.gpuSeconds(named.gpus()) : BigDecimal.ZERO;
        if (seconds == null) {
            leaveOut(currency + " for " + named.model() + " in units that are no time", cost);
            return;
        }
        sums.merge(new Group(day, named.model(), currency), new Sum(seconds, cost), Sum::plus);
        if (seconds.signum() > 0) {
            fingerprints.add(day, row);
            hasGpuOnly = hasGpuOnly || named.lacksHost();
            hasFreeHours |= cost.signum() == 0 && named.item() == Item.INSTANCE;
        }
        String end = row.text(Role.END);
        if (seconds.signum() > 0 && !end.isEmpty()) {
            if (ends.add(day(end))) {
                requireTime(end);
            }
            isEndIncluded = row.format == BillFormat.GOOGLE && end.indexOf(':') < 0;
        }
    }

    private String currency() {
        String currency = row.text(Role.CURRENCY).toUpperCase(Locale.ROOT);
        if (currency.isEmpty()) {
            isCurrencyAssumed |= !isDefaultCertain;
            return defaultCurrency;
        }
        if (!Underlying.isCurrency(currency)) {
            throw table.fault("the currency must be a code such as USD, not '" + currency + "'");
        }
        return currency;
    }

    private void leaveOut(String what, BigDecimal cost) {
        if (cost.signum() != 0) {
            boolean hasRoom = leftOut.size() < MAX_NOTES || leftOut.containsKey(what);
            leftOut.merge(hasRoom ? what : "for other such charges", cost, BigDecimal::add);
        }
    }

    private void requireTime(String text) {
        if (!TimeForm.isTime(text)) {
            throw table.fault("'" + text + "' is not " + TimeForm.ALLOWED);
        }
    }

    /** Cuts an ISO time to its day, unless its offset may move it to another. */
    private String day(String time) {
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

    private CloudBill result() {
        TimeForm form = form();
        List<LocalDate> days =
                starts.stream().map(text -> date(form, text)).sorted().toList();
        boolean isMonthly = row.format == BillFormat.TABLE;
        LocalDate last = Stream.concat(
                        Stream.of(isMonthly ? YearMonth.from(days.getLast()).atEndOfMonth() : days.getLast()),
                        ends.stream().map(text -> date(form, text).minusDays(isEndIncluded ? 0 : 1)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<GpuUsage> usage = CloudBill.merge(sums.entrySet().stream()
                        .map(each -> new GpuUsage(
                                each.getKey().model,
                                YearMonth.from(date(form, each.getKey().day)).toString(),
                                each.getKey().currency,
                                each.getValue().gpuSeconds,
                                each.getValue().cost)))
                .stream()
                .map(inSeconds -> new GpuUsage(
                        inSeconds.model(),
                        inSeconds.month(),
                        inSeconds.currency(),
                        inSeconds.hours().divide(HOUR_SECONDS, CloudBill.PRICE_DIGITS, RoundingMode.HALF_EVEN),
                        inSeconds.cost().setScale(CloudBill.PRICE_DIGITS, RoundingMode.HALF_EVEN)))
                .toList();
        return new CloudBill(
                isMonthly ? days.getFirst().withDayOfMonth(1) : days.getFirst(),
                last,
                usage,
                notes(),
                Optional.of(fingerprints.list()));
    }

    private LocalDate date(TimeForm form, String text) {
        TableTime time = form.read(text);
        return time.offset() == null || !isBilledInUtc()
                ? time.day()
                : LocalDate.ofInstant(time.start().toInstant(time.offset()), ZoneOffset.UTC);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        leftOut.forEach(
                (what, cost) -> notes.add("Left out: " + cost.setScale(2, RoundingMode.HALF_EVEN) + " " + what + "."));
        if (hasFreeHours) {
            notes.add(
                    "Some GPU-hours cost nothing, which lowers the price. If they were prepaid, export amortised costs.");
        }
        if (hasGpuOnly) {
            notes.add("The prices of Google's A100 and older GPUs are without their machines' cores and memory.");
        }
        if (isCurrencyAssumed) {
            notes.add("The file has no currency code, so " + defaultCurrency + " is assumed.");
        }
        return notes;
    }
}
