package org.calx.operations.day;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.calx.model.Currency;
import org.calx.view.InterestView;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/** Interest on cash: the first market that is settled for a date has it booked for the nights up to its next one. */
final class InterestSteps {
    private final VenueMirror venue;

    InterestSteps(VenueMirror venue) {
        this.venue = venue;
    }

    /** The currencies that bear interest and have not been paid it for the market's date. */
    List<DayStep> pay(MarketView market, LocalDate next, Instant due) {
        int day = market.businessDay();
        return Arrays.stream(Currency.values())
                .filter(currency -> isDue(venue.venue().interest(currency), day))
                .map(currency -> new DayStep(
                        DayStep.Kind.INTEREST, market.spec, day, currency.name(), due, command(currency, day, (int)
                                next.toEpochDay())))
                .toList();
    }

    private DayStep.Command command(Currency currency, int day, int untilDay) {
        if (!DaySteps.hasSteps(venue)) {
            return client -> client.payInterest(currency, day, untilDay);
        }
        return new DayStep.Repeated(
                0,
                () -> venue.venue().interest(currency).paidUntilDay() > day,
                client -> client.stepInterest(currency, day, untilDay));
    }

    private static boolean isDue(InterestView interest, int day) {
        return interest.rateMillionths() != 0 && interest.paidUntilDay() <= day;
    }
}
