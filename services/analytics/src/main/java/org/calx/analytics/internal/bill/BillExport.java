package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.CloudBill.GpuUsage;
import org.calx.service.method.Field;

/** What one file says about the use to come. Sums by month cannot show a stop, a credit or a commitment. */
public record BillExport(
        @Field(value = "The format, and the payer if the file names one.", max = MAX_SOURCE_CHARS)
        String source,

        @Field("The first day that it covers.") LocalDate firstDay,
        @Field("The last day that it covers.") LocalDate lastDay,

        @Field(value = "The months in which it has any charge.", max = CloudBill.MAX_USAGE)
        List<String> months,

        @Field("Whether it has no currency code.") boolean currencyAssumed,

        @Field(value = "By model, currency, month and commitment.", max = CloudBill.MAX_USAGE)
        List<ExportedUse> uses) {
    static final int MAX_SOURCE_CHARS = 100;
    static final int RECENT_MONTHS = 3;
    private static final long MAX_AMOUNT = 1_000_000_000_000L;
    private static final int MAX_DECIMALS = 20;

    /** One model's month, under one commitment or none. */
    public record ExportedUse(
            @Field("Its hours, and its cost without one-off amounts.")
            GpuUsage regular,

            @Field(value = "Credits, refunds and corrections.", min = -MAX_AMOUNT, max = MAX_AMOUNT)
            BigDecimal oneOff,

            @Field("Whether a commitment has fixed its price.")
            boolean committed,

            @Field("The commitment's last day, if the file has it.")
            Optional<LocalDate> committedUntil,

            @Field(
                    value = "The GPU-hours of each day of the month; empty before the file's last three months.",
                    max = 31)
            List<BigDecimal> dailyHours) {
        ExportedUse plus(ExportedUse other) {
            return new ExportedUse(
                    regular.plus(other.regular),
                    oneOff.add(other.oneOff),
                    committed,
                    committedUntil,
                    IntStream.range(0, Math.min(dailyHours.size(), other.dailyHours.size()))
                            .mapToObj(day -> dailyHours.get(day).add(other.dailyHours.get(day)))
                            .toList());
        }

        YearMonth month() {
            return YearMonth.parse(regular.month());
        }
    }

    /** For a bill that has only its monthly sums. */
    static BillExport ofSums(CloudBill bill) {
        return new BillExport(
                "TABLE",
                bill.firstDay(),
                bill.lastDay(),
                bill.usage().stream().map(GpuUsage::month).distinct().toList(),
                false,
                bill.usage().stream()
                        .map(row -> new ExportedUse(row, BigDecimal.ZERO, false, Optional.empty(), List.of()))
                        .toList());
    }

    /** Whether a file could have given it as a part of this bill. */
    public boolean fits(CloudBill bill) {
        return !firstDay.isBefore(bill.firstDay())
                && !lastDay.isAfter(bill.lastDay())
                && !lastDay.isBefore(firstDay)
                && uses.stream()
                        .allMatch(use -> use.regular.month().matches("\\d{4}-(0[1-9]|1[0-2])")
                                && (use.dailyHours.isEmpty()
                                        || use.dailyHours.size() == use.month().lengthOfMonth())
                                && Stream.concat(
                                                use.dailyHours.stream(),
                                                Stream.of(use.oneOff, use.regular.hours(), use.regular.cost()))
                                        .allMatch(amount -> Math.abs((long) amount.scale()) <= MAX_DECIMALS
                                                && Math.abs(amount.doubleValue()) <= MAX_AMOUNT));
    }

    /** The days of a month that it covers. */
    List<LocalDate> days(YearMonth month) {
        return months.contains(month.toString())
                ? month.atDay(1)
                        .datesUntil(month.plusMonths(1).atDay(1))
                        .filter(day -> !day.isBefore(firstDay) && !day.isAfter(lastDay))
                        .toList()
                : List.of();
    }

    /** Whether both can be of one account: parts of one export have the same months, and successive exports have other days. */
    boolean joins(BillExport other) {
        return source.equals(other.source)
                && (months.equals(other.months)
                        || !lastDay.isAfter(other.firstDay)
                        || !other.lastDay.isAfter(firstDay));
    }

    BillExport inCurrency(String code) {
        return new BillExport(
                source,
                firstDay,
                lastDay,
                months,
                false,
                uses.stream()
                        .map(use -> new ExportedUse(
                                use.regular.inCurrency(code),
                                use.oneOff,
                                use.committed,
                                use.committedUntil,
                                use.dailyHours))
                        .toList());
    }
    /** Adds up the parts of each export, so that any number of them fits a message. */
    static List<BillExport> merge(Stream<BillExport> files) {
        return List.copyOf(files.collect(Collectors.toMap(
                        file -> file.source + file.months + file.firstDay + file.lastDay + file.currencyAssumed,
                        file -> file,
                        BillExport::plus,
                        TreeMap::new))
                .values());
    }

    private BillExport plus(BillExport other) {
        Map<String, ExportedUse> sums = new TreeMap<>();
        Stream.concat(uses.stream(), other.uses.stream())
                .forEach(use ->
                        sums.merge(use.regular.key() + use.committed + use.committedUntil, use, ExportedUse::plus));
        return new BillExport(source, firstDay, lastDay, months, currencyAssumed, List.copyOf(sums.values()));
    }
}
