package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.ClearingBounds;
import org.calx.model.ClearingOrder.StepInterest;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.MarketPhase;
import org.calx.model.RejectReason;

/** Interest on cash in dollars, by the definition of {@code docs/reference/clearing.md}. */
final class ModelInterest {
    private static final int HOUSE = -7;
    private static final int YEAR_DAYS = 360;
    private static final int RATE_DIGITS = 6;

    private final ModelState state;
    private final NavigableMap<Integer, Long> owedMicros = new TreeMap<>();
    private ExchangeEvent.InterestPaid unfinished;
    private int rateMillionths;
    private int paidUntilDay;

    ModelInterest(ModelState state) {
        this.state = state;
    }

    RejectReason set(Request.SetInterestRate request) {
        rateMillionths = request.rateMillionths();
        state.say(new ExchangeEvent.InterestRateSet(request.currency(), rateMillionths));
        return RejectReason.NONE;
    }

    RejectReason pay(Request.PayInterest request) {
        return pay(request.businessDay(), request.untilDay(), Integer.MAX_VALUE);
    }

    RejectReason step(StepInterest step) {
        return pay(step.businessDay(), step.untilDay(), ClearingBounds.ACCOUNTS_PER_STEP);
    }

    private RejectReason pay(int day, int untilDay, int maxAccounts) {
        if (unfinished == null || unfinished.businessDay() != day || unfinished.untilDay() != untilDay) {
            RejectReason reason = check(day);
            if (reason != RejectReason.NONE) {
                return reason;
            }
            if (unfinished != null) {
                book(Integer.MAX_VALUE);
            }
            begin(day, untilDay);
        }
        book(maxAccounts);
        return RejectReason.NONE;
    }

    private RejectReason check(int day) {
        if (day < paidUntilDay || state.markets.values().stream().noneMatch(market -> market.businessDay == day)) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        boolean isSettled = state.markets.values().stream()
                .filter(market -> market.businessDay == day && market.phase == MarketPhase.CLOSED)
                .anyMatch(market -> state.instruments.values().stream()
                        .noneMatch(i -> i.product.market == market && ModelDay.mustSettle(i, day)));
        return isSettled ? RejectReason.NONE : RejectReason.NOT_SETTLED;
    }

    /** All amounts are fixed here, whenever they are booked. */
    private void begin(int day, int untilDay) {
        paidUntilDay = untilDay;
        unfinished = new ExchangeEvent.InterestPaid(Currency.USD, day, untilDay, rateMillionths);
        for (int accountId : state.accounts.keySet()) {
            BigDecimal micros = BigDecimal.valueOf(state.money.balanceMicros(accountId, Currency.USD))
                    .multiply(BigDecimal.valueOf(rateMillionths, RATE_DIGITS))
                    .multiply(BigDecimal.valueOf((long) untilDay - day))
                    .divide(BigDecimal.valueOf(YEAR_DAYS), 0, RoundingMode.HALF_UP);
            owedMicros.put(accountId, micros.longValueExact());
        }
    }

    private void book(int maxAccounts) {
        if (owedMicros.size() <= maxAccounts) {
            state.say(unfinished);
            unfinished = null;
        }
        for (int left = Math.min(maxAccounts, owedMicros.size()); left > 0; left--) {
            Map.Entry<Integer, Long> owed = owedMicros.pollFirstEntry();
            state.say(state.money.move(JournalKind.INTEREST, HOUSE, owed.getKey(), Currency.USD, owed.getValue()));
        }
    }
}
