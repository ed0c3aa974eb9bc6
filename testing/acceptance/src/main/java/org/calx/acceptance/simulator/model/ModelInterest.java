package org.calx.acceptance.simulator.model;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import org.calx.model.MarketPhase;
import org.calx.model.RejectReason;

/** Interest on cash in dollars, by the definition of {@code docs/rulebook/clearing.md}. */
final class ModelInterest {
    private static final int HOUSE = -7;
    private static final int YEAR_DAYS = 360;
    private static final int RATE_DIGITS = 6;

    private final ModelState state;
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
        int day = request.businessDay();
        if (day < paidUntilDay || state.markets.values().stream().noneMatch(market -> market.businessDay == day)) {
            return RejectReason.WRONG_BUSINESS_DATE;
        }
        boolean isSettled = state.markets.values().stream()
                .filter(market -> market.businessDay == day && market.phase == MarketPhase.CLOSED)
                .anyMatch(market -> state.instruments.values().stream()
                        .noneMatch(i -> i.product.market == market && ModelDay.mustSettle(i, day)));
        if (!isSettled) {
            return RejectReason.NOT_SETTLED;
        }
        paidUntilDay = request.untilDay();
        state.say(new ExchangeEvent.InterestPaid(Currency.USD, day, paidUntilDay, rateMillionths));
        BigDecimal days = BigDecimal.valueOf((long) paidUntilDay - day);
        for (int accountId : state.accounts.keySet()) {
            BigDecimal micros = BigDecimal.valueOf(state.money.balanceMicros(accountId, Currency.USD))
                    .multiply(BigDecimal.valueOf(rateMillionths, RATE_DIGITS))
                    .multiply(days)
                    .divide(BigDecimal.valueOf(YEAR_DAYS), 0, RoundingMode.HALF_UP);
            ExchangeEvent.Posted entry =
                    state.money.move(JournalKind.INTEREST, HOUSE, accountId, Currency.USD, micros.longValueExact());
            if (entry != null) {
                state.say(entry);
            }
        }
        return RejectReason.NONE;
    }
}
