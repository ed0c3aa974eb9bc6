package org.calx.service.internal.tax;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.calx.service.Invoice;
import org.calx.service.internal.tax.TaxEntry.Heading;
import org.calx.service.internal.tax.TaxLedger.Line;

/** The lines that make one paper, and their rounding to cents. */
record Draft(YearMonth month, Heading heading, boolean isCredit, List<Line> lines) {
    /** By what was bought. Its plain line comes first, and then the others from Z to A: fees, credits, corrections. */
    static final Comparator<String> ITEM_ORDER = Comparator.comparing((String item) -> item.split(":")[0])
            .thenComparing(item -> item.contains(":"))
            .thenComparing(Comparator.reverseOrder());

    private static final int CENT_DIGITS = 2;
    private static final int MICRO_DIGITS = 6;
    private static final BigDecimal HOUR_S =
            BigDecimal.valueOf(Duration.ofHours(1).toSeconds());

    static List<Draft> of(List<Line> lines) {
        Map<List<Object>, Draft> drafts = new LinkedHashMap<>();
        for (Line line : lines) {
            Heading heading = line.entry().heading();
            boolean isCredit = line.entry().micros() < 0 && heading.series() != PaperSeries.PAYOUT;
            drafts.computeIfAbsent(
                            List.of(line.month(), line.batch(), heading, isCredit),
                            _ -> new Draft(line.month(), heading, isCredit, new ArrayList<>()))
                    .lines
                    .add(line);
        }
        return drafts.values().stream()
                .sorted(Comparator.comparing(Draft::month)
                        .thenComparing(draft -> draft.heading.series())
                        .thenComparing(Draft::isCredit))
                .toList();
    }

    /**
     * The lines to print. Running totals are rounded, so the paper's total is the rounded sum of what was paid, and its tax is that of the
     * total. A venue without a role rounds each line alone, as it always has.
     */
    List<Invoice.Line> inCents() {
        TaxTerms terms = heading.terms();
        boolean isPayout = heading.series() == PaperSeries.PAYOUT;
        Comparator<TaxEntry> order = isPayout
                ? Comparator.comparingLong(entry -> -entry.micros())
                : Comparator.comparing(TaxEntry::item, ITEM_ORDER);
        List<Invoice.Line> printed = new ArrayList<>();
        long sumMicros = 0;
        for (TaxEntry entry : lines.stream().map(Line::entry).sorted(order).toList()) {
            long beforeCents = cents(sumMicros);
            long afterCents = cents(sumMicros + entry.micros());
            if (afterCents != beforeCents) {
                printed.add(line(entry, afterCents - beforeCents, terms.taxIn(afterCents) - terms.taxIn(beforeCents)));
            }
            sumMicros += isPayout || terms.category() != TaxTerms.Category.FLAT ? entry.micros() : 0;
        }
        return printed;
    }

    private static long cents(long micros) {
        return BigDecimal.valueOf(micros, MICRO_DIGITS)
                .setScale(CENT_DIGITS, RoundingMode.HALF_UP)
                .unscaledValue()
                .longValueExact();
    }

    private static Invoice.Line line(TaxEntry entry, long grossCents, long taxCents) {
        Optional<String> unit = Optional.of(entry.unit()).filter(name -> !name.isEmpty());
        Optional<BigDecimal> quantity =
                unit.map(_ -> BigDecimal.valueOf(entry.unitS()).divide(HOUR_S, MICRO_DIGITS, RoundingMode.HALF_EVEN));
        BigDecimal net = BigDecimal.valueOf(grossCents - taxCents, CENT_DIGITS);
        return new Invoice.Line(
                entry.item(),
                quantity,
                unit,
                quantity.filter(units -> units.signum() != 0)
                        .map(units -> net.divide(units, MICRO_DIGITS, RoundingMode.HALF_UP)),
                net,
                BigDecimal.valueOf(taxCents, CENT_DIGITS),
                BigDecimal.valueOf(grossCents, CENT_DIGITS));
    }

    /** The date of the paper's month that is nearest to another. */
    LocalDate nearest(LocalDate date) {
        return LocalDate.ofEpochDay(Math.clamp(
                date.toEpochDay(),
                month.atDay(1).toEpochDay(),
                month.atEndOfMonth().toEpochDay()));
    }

    static BigDecimal sum(List<Invoice.Line> lines, Function<Invoice.Line, BigDecimal> amount) {
        return lines.stream().map(amount).reduce(BigDecimal.ZERO.setScale(CENT_DIGITS), BigDecimal::add);
    }
}
