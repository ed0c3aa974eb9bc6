package org.calx.analytics.internal.book;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.calx.analytics.internal.bill.CloudBill;

/** The days of one month that bills cover, both ends included. */
record BilledDays(LocalDate first, LocalDate last) {
    /** From the first to the last day that the bills have in a month; the whole month if they have none. */
    static BilledDays of(List<CloudBill> bills, YearMonth month) {
        BilledDays whole = new BilledDays(month.atDay(1), month.atEndOfMonth());
        return bills.stream()
                .flatMap(bill -> whole.shared(new BilledDays(bill.firstDay(), bill.lastDay())).stream())
                .reduce((one, other) -> new BilledDays(min(one.first, other.first), max(one.last, other.last)))
                .orElse(whole);
    }

    /** The days that both have; empty for none. */
    Optional<BilledDays> shared(BilledDays other) {
        return Optional.of(new BilledDays(max(first, other.first), min(last, other.last)))
                .filter(days -> !days.first.isAfter(days.last));
    }

    private static LocalDate min(LocalDate one, LocalDate other) {
        return Collections.min(List.of(one, other));
    }

    private static LocalDate max(LocalDate one, LocalDate other) {
        return Collections.max(List.of(one, other));
    }
}
