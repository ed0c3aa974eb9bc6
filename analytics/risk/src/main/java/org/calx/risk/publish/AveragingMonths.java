package org.calx.risk.publish;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.calx.model.Fixing;
import org.calx.model.InstrumentSpec;
import org.calx.pricing.futures.MonthMark;
import org.calx.view.InstrumentView;
import org.calx.view.MonthDays;

/**
 * Months of which some days are fixed: {@link MonthDays}. What open days are expected to be is what the book last implied, else the last
 * fixing.
 */
final class AveragingMonths {
    private final Map<InstrumentView, Double> implied = new HashMap<>();

    /** Whether a fixing of this day belongs to the month. */
    static boolean has(InstrumentSpec month, int day) {
        return day >= month.firstFixingDay() && day <= month.lastFixingDay();
    }

    /** The share of the month's days that are open: 1 before its first fixing. */
    static double openShare(InstrumentView instrument) {
        return MonthDays.of(instrument).openShare();
    }

    /** Takes in what the book says that the month is worth, micros per unit. */
    void onBook(InstrumentView instrument, long midMicros) {
        MonthDays month = MonthDays.of(instrument);
        if (!month.fixed().isEmpty() && !month.open().isEmpty()) {
            double sum = Arrays.stream(fixed(month)).sum();
            int open = month.open().size();
            implied.put(instrument, ((double) midMicros * (month.fixed().size() + open) - sum) / open);
        }
    }

    /** The mark of a month without a book, micros per unit; empty before its first fixing. */
    OptionalLong markMicros(InstrumentView instrument) {
        MonthDays month = MonthDays.of(instrument);
        if (month.fixed().isEmpty()) {
            return OptionalLong.empty();
        }
        double last = instrument.product.fixings.last().orElseThrow().fixing().priceMicros();
        double[] expected = new double[month.open().size()];
        Arrays.fill(expected, implied.getOrDefault(instrument, last));
        return OptionalLong.of(Math.round(MonthMark.of(fixed(month), expected).price()));
    }

    void forget(InstrumentView instrument) {
        implied.remove(instrument);
    }

    private static double[] fixed(MonthDays month) {
        return month.fixed().stream().mapToDouble(Fixing::priceMicros).toArray();
    }
}
