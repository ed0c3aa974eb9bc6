package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.calx.analytics.internal.bill.Fingerprints.Overlap;
import org.calx.service.method.Field;
import org.calx.table.internal.Underlying;

/** The GPUs in one or more billing exports. */
public record CloudBill(
        @Field("The first day that it covers.") LocalDate firstDay,
        @Field("The last day that it covers.") LocalDate lastDay,

        @Field(value = "By model, currency and month.", max = MAX_USAGE)
        List<GpuUsage> usage,

        @Field(value = "What was left out or assumed.", max = MAX_USAGE)
        List<String> notes,

        @Field(value = "Hashes of some charges, which show whether two exports overlap.", max = MAX_USAGE)
        Optional<List<String>> fingerprints,

        @Field(value = "Each file's days, credits and commitments.", max = MAX_USAGE)
        Optional<List<BillExport>> exports) {
    /** The max rows of usage that the API takes or a book keeps. */
    public static final int MAX_USAGE = 500;

    static final int PRICE_DIGITS = 4;

    /** One model's month. */
    public record GpuUsage(
            @Field(value = "The GPU model.", min = 1, max = 30)
            String model,

            @Field(value = "Such as `2026-10`.", min = 7, max = 7)
            String month,

            @Field(value = "The bill's currency.", min = 3, max = 3)
            String currency,

            @Field(value = "The GPU-hours used.", min = -1_000_000_000_000L, max = 1_000_000_000_000L)
            BigDecimal hours,

            @Field(
                    value = "Their cost after discounts, before tax.",
                    min = -1_000_000_000_000L,
                    max = 1_000_000_000_000L)
            BigDecimal cost) {

        /** The effective price of a GPU-hour; empty without hours. */
        public Optional<BigDecimal> price() {
            return hours.signum() > 0
                    ? Optional.of(cost.divide(hours, PRICE_DIGITS, RoundingMode.HALF_EVEN))
                    : Optional.empty();
        }

        /** Equal for rows that can be added. */
        public String key() {
            return model + " " + currency + " " + month;
        }

        GpuUsage inCurrency(String code) {
            return new GpuUsage(model, month, code, hours, cost);
        }

        GpuUsage plus(GpuUsage other) {
            return new GpuUsage(model, month, currency, hours.add(other.hours), cost.add(other.cost));
        }
    }

    /**
     * Adds up the parts of an export, or the exports of several clouds.
     *
     * @param parts at least one
     * @param names each part's name in messages, by its place
     * @throws IllegalArgumentException if two parts have the same charge
     */
    public static CloudBill sum(List<CloudBill> parts, IntFunction<String> names) {
        Optional<Overlap> overlap = Fingerprints.find(parts);
        Optional<String> pair = overlap.map(two -> names.apply(two.earlier()) + " and " + names.apply(two.later()));
        if (overlap.filter(Overlap::isCertain).isPresent()) {
            throw new IllegalArgumentException(pair.orElseThrow()
                    + " have the same charges, which would count twice; give only each month's latest export");
        }
        Stream<String> warning =
                pair.map(both -> "Check " + both + ": they seem to overlap, and both are counted.").stream();
        return new CloudBill(
                parts.stream()
                        .map(CloudBill::firstDay)
                        .min(Comparator.naturalOrder())
                        .orElseThrow(),
                parts.stream()
                        .map(CloudBill::lastDay)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                merge(parts.stream().flatMap(part -> part.usage.stream())),
                Stream.concat(warning, parts.stream().flatMap(part -> part.notes.stream()))
                        .distinct()
                        .toList(),
                Optional.empty(),
                Optional.of(BillExport.merge(parts.stream().flatMap(part -> part.files().stream()))));
    }

    /**
     * Gives a currency to the bills that state none.
     *
     * @throws IllegalArgumentException if it is no currency, or if all bills state another
     */
    public static List<CloudBill> inCurrency(List<CloudBill> bills, Optional<String> currency) {
        if (currency.isEmpty()) {
            return bills;
        }
        String code = currency.get().toUpperCase(Locale.ROOT);
        if (!Underlying.isCurrency(code)) {
            throw new IllegalArgumentException("the currency must be a code such as USD, not '" + code + "'");
        }
        List<CloudBill> changed = bills.stream()
                .map(bill ->
                        bill.files().stream().allMatch(BillExport::currencyAssumed) ? bill.withCurrency(code) : bill)
                .toList();
        if (changed.stream().flatMap(bill -> bill.usage.stream()).noneMatch(row -> row.currency.equals(code))) {
            throw new IllegalArgumentException("no charge for GPUs lacks its currency or is in " + code
                    + "; amounts are not converted, so leave the currency out");
        }
        return changed;
    }

    private CloudBill withCurrency(String code) {
        String assumed = usage.isEmpty() ? Underlying.PLAIN_CURRENCY : usage.getFirst().currency;
        return new CloudBill(
                firstDay,
                lastDay,
                usage.stream().map(row -> row.inCurrency(code)).toList(),
                notes.stream()
                        .filter(note -> !note.equals(BillCurrency.assumption(assumed)))
                        .map(note -> note.replace(" " + assumed + " ", " " + code + " "))
                        .toList(),
                fingerprints,
                Optional.of(files().stream().map(file -> file.inCurrency(code)).toList()));
    }

    List<BillExport> files() {
        return exports.filter(all -> !all.isEmpty()).orElseGet(() -> List.of(BillExport.ofSums(this)));
    }

    static List<GpuUsage> merge(Stream<GpuUsage> rows) {
        Map<String, GpuUsage> sums = new TreeMap<>();
        rows.forEach(row -> sums.merge(row.key(), row, GpuUsage::plus));
        return List.copyOf(sums.values());
    }

    /** Only the monthly sums, which are all that a book stores. */
    public CloudBill withoutExports() {
        return new CloudBill(firstDay, lastDay, usage, notes, fingerprints, Optional.empty());
    }
}
