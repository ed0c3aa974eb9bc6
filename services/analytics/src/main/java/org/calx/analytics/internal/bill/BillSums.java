package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.analytics.internal.bill.BillExport.ExportedUse;
import org.calx.analytics.internal.bill.CloudBill.GpuUsage;

/** Adds up a file's charges for GPUs, and spreads each over its days. */
final class BillSums {
    private static final BigDecimal HOUR_SECONDS = BigDecimal.valueOf(3_600);

    private final Map<Group, Sum> sums = new HashMap<>();
    private final BillDays days;
    private final BillCurrency currency;

    /** What charges must share to be added. An unstated currency or end is empty. */
    record Line(String model, String currency, boolean isCommitted, String committedUntil) {}

    /** The cost includes the one-off amount. */
    record Sum(BigDecimal gpuSeconds, BigDecimal cost, BigDecimal oneOff) {
        static final Sum ZERO = new Sum(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);

        Sum plus(Sum other) {
            return new Sum(gpuSeconds.add(other.gpuSeconds), cost.add(other.cost), oneOff.add(other.oneOff));
        }

        Sum over(long count) {
            BigDecimal parts = BigDecimal.valueOf(count);
            return new Sum(
                    gpuSeconds.divide(parts, MathContext.DECIMAL128),
                    cost.divide(parts, MathContext.DECIMAL128),
                    oneOff.divide(parts, MathContext.DECIMAL128));
        }

        BigDecimal hours() {
            return gpuSeconds.divide(HOUR_SECONDS, CloudBill.PRICE_DIGITS, RoundingMode.HALF_EVEN);
        }
    }

    private record Group(BillDays.Written period, Line line) {}

    private record Monthly(YearMonth month, Line line) {}

    BillSums(BillDays days, BillCurrency currency) {
        this.days = days;
        this.currency = currency;
    }

    void add(BillDays.Written period, Line line, Sum sum) {
        sums.merge(new Group(period, line), sum, Sum::plus);
    }

    int size() {
        return sums.size();
    }

    BillExport export(String source) {
        List<BillDays.Span> covered = new ArrayList<>(days.finish());
        Map<Monthly, Map<Integer, Sum>> daily = new HashMap<>();
        sums.forEach((group, sum) -> {
            BillDays.Span span = days.span(group.period);
            if (sum.gpuSeconds.signum() == 0) {
                span = new BillDays.Span(span.first(), span.first());
            } else {
                covered.add(span);
            }
            Sum share = sum.over(span.days().count());
            span.days().forEach(day -> daily.computeIfAbsent(
                            new Monthly(YearMonth.from(day), group.line), _ -> new HashMap<>())
                    .merge(day.getDayOfMonth(), share, Sum::plus));
        });
        NavigableSet<LocalDate> all =
                covered.stream().flatMap(BillDays.Span::days).collect(Collectors.toCollection(TreeSet::new));
        YearMonth old = YearMonth.from(all.last()).minusMonths(BillExport.RECENT_MONTHS);
        return new BillExport(
                source,
                all.first(),
                all.last(),
                all.stream()
                        .map(day -> YearMonth.from(day).toString())
                        .distinct()
                        .toList(),
                currency.isAssumed(),
                daily.keySet().stream()
                        .sorted(Comparator.comparing(Monthly::toString))
                        .map(key -> use(key, daily.get(key), key.month.isAfter(old)))
                        .toList());
    }

    private ExportedUse use(Monthly key, Map<Integer, Sum> byDay, boolean isRecent) {
        Sum sum = byDay.values().stream().reduce(Sum.ZERO, Sum::plus);
        return new ExportedUse(
                new GpuUsage(
                        key.line.model,
                        key.month.toString(),
                        currency.orDefault(key.line.currency),
                        sum.hours(),
                        rounded(sum.cost.subtract(sum.oneOff))),
                rounded(sum.oneOff),
                key.line.isCommitted,
                days.lastDay(key.line.committedUntil),
                IntStream.rangeClosed(1, isRecent ? key.month.lengthOfMonth() : 0)
                        .mapToObj(day -> byDay.getOrDefault(day, Sum.ZERO).hours())
                        .map(hours -> new BigDecimal(hours.stripTrailingZeros().toPlainString()))
                        .toList());
    }

    private static BigDecimal rounded(BigDecimal amount) {
        return amount.setScale(CloudBill.PRICE_DIGITS, RoundingMode.HALF_EVEN);
    }
}
