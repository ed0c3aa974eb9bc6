package org.calx.protocols.venue;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.VenueNews;
import org.calx.connect.internal.rpc.Contract;

/** Finds the instruments of which a Calx venue's quarters and years consist. */
final class CalxParts {
    private static final int QUARTER_MONTHS = 3;
    private static final int YEAR_MONTHS = 12;

    private CalxParts() {}

    /** Returns a quarter's months or a year's quarters, or nothing unless they cover its period exactly. */
    static List<VenueNews.Part> of(Contract whole, List<Contract> listed) {
        YearMonth start = start(whole);
        YearMonth end = start.plusMonths(months(whole));
        int partMonths = months(whole) == YEAR_MONTHS ? QUARTER_MONTHS : 1;
        // A forward and the balance of a month have another base than their index.
        List<VenueNews.Part> parts = listed.stream()
                .filter(part -> part.isFuture() && part.base().equals(whole.text("price_index")))
                .filter(part -> months(part) == partMonths)
                .filter(part -> !start(part).isBefore(start) && start(part).isBefore(end))
                .sorted(Comparator.comparingLong(Contract::expiryMs))
                .map(part -> new VenueNews.Part(part.symbol(), 1))
                .toList();
        return parts.size() * partMonths == months(whole) ? parts : List.of();
    }

    /** Returns the length of a contract's period, or 0 for a perpetual. */
    static int months(Contract contract) {
        return switch (contract.text("settlement_period")) {
            case "month" -> 1;
            case "quarter" -> QUARTER_MONTHS;
            case "year" -> YEAR_MONTHS;
            default -> 0;
        };
    }

    /** A month future expires in its month, and a quarter or year in the period before its own. */
    private static YearMonth start(Contract future) {
        YearMonth expiry = YearMonth.from(LocalDate.ofEpochDay(TimeUnit.MILLISECONDS.toDays(future.expiryMs())));
        int months = months(future);
        return months == 1 ? expiry : expiry.plusMonths(months - (expiry.getMonthValue() - 1) % months);
    }
}
