package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.DAY_S;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.ONE;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.share;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.times;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.upToCent;
import static org.calx.finance.money.FinanceEntryType.BUY_IN;
import static org.calx.finance.money.FinanceEntryType.DEBT_PAYMENT;
import static org.calx.finance.money.FinanceEntryType.LENDING_INCOME;
import static org.calx.finance.money.FinanceEntryType.RETURN;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.finance.money.FinanceEntryType;
import org.calx.model.ClearingOrder.SetStressMargin;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.PostedEntry;

/** Loans of units, by {@code docs/finance/unit-loans.md}. The stories' fund has a leverage of 1. */
final class UnitLoanRules extends DealRules {
    /** The costs of a buy-in, the collateral above its minimum, and the max windfall that a borrower owes. */
    private static final long TWO_PERCENT = 20_000;

    private static final long TRANCHE_COVER = 1_050_000;
    private static final long DEFAULT_STRESS_BPS = 3_500;
    private static final int YEAR_DAYS = 360;
    private static final int WEEK_DAYS = 7;
    private static final String COLLATERAL = "collateral";

    private final FundRules funds;

    UnitLoanRules(Commit commit, FundRules funds) {
        super(commit, "unit_loan", LENDING_INCOME, BUY_IN);
        this.funds = funds;
    }

    @Override
    long wantedMicros(Doc loan, Hold hold) {
        long coverMicros = legs.held(loan.pot(COLLATERAL)) - loan.get("debt_micros");
        return coverMicros < minimumMicros(loan) ? targetMicros(loan) - coverMicros : 0;
    }

    @Override
    void onHold(Doc loan, Hold hold, long timeS) {
        if (loan.is("state", "pending") && !documents.after(loan).is("state", "cancelled")) {
            Doc security = documents.security(loan);
            UnitRules.transfer(security, loan.counterparty(), loan.owner(), loan.get("units"));
            loan.set("fee_day", timeS / DAY_S)
                    .set("mark_micros", priceMicros(loan))
                    .set("seen_payouts_micros", security.get("payouts_micros"))
                    .setState("active");
        }
        if (loan.is("state", "active", "owing")) {
            payDebt(loan, loan.incoming(), hold.micros());
            legs.keep(loan, hold, loan.get("units") > 0 ? hold.micros() : 0, COLLATERAL);
        }
    }

    long payDebt(Doc loan, ExpectedLegs.Pot from, long maxMicros) {
        long micros = legs.pay(
                DEBT_PAYMENT, loan, "buy_in", from, Math.min(maxMicros, loan.get("debt_micros")), loan.counterparty());
        loan.add("debt_micros", -micros);
        return micros;
    }

    /** After a loss of data, fees and releases are booked as they were paid, at the marks of their time. */
    @Override
    void onEntry(Doc loan, PostedEntry posted) {
        Leg leg = posted.entry().legs().getFirst();
        if (!commit.isBackdated(posted) || !COLLATERAL.equals(leg.from().name())) {
            return;
        }
        long micros = commit.repeatsLost(
                        posted, each -> each.entry().legs().getFirst().micros())
                ? leg.micros()
                : 0;
        if (Commit.isOf(posted, RETURN)) {
            deliver(loan, Commit.quantity(posted));
            release(loan, micros);
        } else if ("lending_fee".equals(leg.purpose())) {
            loan.set("fee_day", posted.entry().period().toS() / DAY_S)
                    .add("fees_micros", charge(LENDING_INCOME, loan, "lending_fee", micros));
        } else {
            loan.add("seen_payouts_micros", documents.gap(loan, "seen_payouts_micros"))
                    .add("passed_on_micros", charge(LENDING_INCOME, loan, "passed_on", micros));
        }
    }

    @Override
    void settle(Doc loan) {
        if (!loan.is("state", "active") || loan.get("units") == 0) {
            return;
        }
        if (!findings.differences(loan, "fee_day", "seen_payouts_micros", "mark_micros", "units")
                .isEmpty()) {
            payIncome(loan);
        }
        if (commit.executes("return_units", loan)) {
            deliver(loan, commit.request().params().get("units"));
            release(loan, legs.held(loan.pot(COLLATERAL)) - targetMicros(loan));
        } else if (documents.after(loan).get("units") == 0) {
            closeOut(loan);
        } else if (documents.gap(loan, "mark_micros") != 0) {
            release(loan.set("mark_micros", priceMicros(loan)), legs.held(loan.pot(COLLATERAL)) - targetMicros(loan));
        }
    }

    private void payIncome(Doc loan) {
        long nights = commit.nowS() / DAY_S - loan.get("fee_day");
        long feeMicros =
                share(times(loan.get("units") * loan.get("mark_micros"), loan.get("rate_ppm")), nights, YEAR_DAYS);
        loan.add("fee_day", nights).add("fees_micros", charge(LENDING_INCOME, loan, "lending_fee", feeMicros));
        Doc security = documents.security(loan);
        long payoutsMicros = Math.max(0, security.get("payouts_micros") - loan.get("seen_payouts_micros"));
        long ownMicros = share(payoutsMicros, loan.get("units"), security.get("issued"));
        loan.add("seen_payouts_micros", payoutsMicros)
                .add("passed_on_micros", charge(LENDING_INCOME, loan, "passed_on", ownMicros));
    }

    /** The lender gets the borrower's free units, then new ones from the fund, and the value of the rest in cash. */
    private void closeOut(Doc loan) {
        long bought = documents.after(loan).get("bought_units");
        long inCash = documents.after(loan).get("cash_units");
        deliver(loan, loan.get("units") - bought - inCash);
        long priceMicros = priceMicros(loan);
        long costMicros = times((fund(loan).isPresent() ? bought : inCash) * priceMicros, TWO_PERCENT);
        if (bought > 0) {
            Doc fund = documents.copy(fund(loan).orElseThrow().id());
            long micros = bought * funds.buyMicros(fund);
            legs.move(BUY_IN, loan, "creation", loan.pot(COLLATERAL), micros, ExpectedLegs.FUND_ORDERS);
            FundRules.addCreation(fund, loan.counterparty(), fund.get("day"), micros);
        } else if (fund(loan).isPresent()) {
            long windfallMicros = fund(loan).orElseThrow().get("windfall_micros") - loan.get("seen_windfall_micros");
            priceMicros = Math.clamp(times(priceMicros - windfallMicros, ONE + TWO_PERCENT), 0, priceMicros);
        }
        charge(
                BUY_IN,
                loan.set("units", 0).set("mark_micros", priceMicros),
                "buy_in",
                inCash * priceMicros + costMicros);
    }

    @Override
    void finish(Doc loan) {
        if (loan.get("offer_id") == 0) {
            return;
        }
        // Spare collateral pays the borrower's other debts to the same lender before it returns.
        List<Doc> related = documents.touched(kind).stream()
                .filter(each -> each.owner() == loan.owner() && each.counterparty() == loan.counterparty())
                .toList();
        related.stream().filter(each -> each.get("units") == 0).forEach(ended -> {
            related.forEach(other -> payDebt(other, ended.pot(COLLATERAL), Long.MAX_VALUE));
            release(ended, Long.MAX_VALUE);
        });
        findings.expectStored(
                loan,
                "units",
                "mark_micros",
                "fee_day",
                "fees_micros",
                "passed_on_micros",
                "seen_payouts_micros",
                "debt_micros");
    }

    private void deliver(Doc loan, long units) {
        UnitRules.transfer(documents.security(loan.add("units", -units)), loan.owner(), loan.counterparty(), units);
    }

    private void release(Doc loan, long micros) {
        legs.pay(RETURN, loan, "unit_collateral", loan.pot(COLLATERAL), micros, loan.owner());
    }

    /** Pays the lender from the collateral, leaves the rest as a debt, and returns the whole amount. */
    private long charge(FinanceEntryType type, Doc loan, String purpose, long micros) {
        long paidMicros = legs.pay(type, loan, purpose, loan.pot(COLLATERAL), micros, loan.counterparty());
        loan.add("debt_micros", legs.owe(type, loan, purpose, micros - paidMicros, loan.counterparty()));
        return micros;
    }

    private Optional<Doc> fund(Doc loan) {
        return documents
                .all("fund")
                .filter(fund -> fund.get("security_id") == loan.get("security_id"))
                .findFirst();
    }

    /** Returns a fund's NAV, or what a pool owes on a unit plus the premium. */
    private long priceMicros(Doc loan) {
        for (Doc pool : documents.open("pool").toList()) {
            for (int rank = 0; rank < 2; rank++) {
                if (pool.get("security_ids/" + rank) == loan.get("security_id")) {
                    long owedMicros = pool.get("waterfall/balances/" + rank)
                            + pool.get("waterfall/interest_due/" + rank)
                            - pool.get("advanced_micros/" + (rank + 1));
                    return Math.max(0, owedMicros) / documents.security(loan).get("issued")
                            + loan.get("premium_price_micros");
                }
            }
        }
        return fund(loan).map(fund -> fund.get("nav_micros")).orElse(0L);
    }

    private long minimumMicros(Doc loan) {
        BigDecimal cover = fund(loan).map(this::stressedCover).orElse(fraction(TRANCHE_COVER, ONE));
        long stressedMicros = cover.multiply(BigDecimal.valueOf(loan.get("units") * priceMicros(loan)))
                .setScale(0, RoundingMode.UP)
                .longValueExact();
        return upToCent(stressedMicros
                + loan.get("units") * share(priceMicros(loan) * WEEK_DAYS, loan.get("rate_ppm"), YEAR_DAYS * ONE));
    }

    /** Returns what a buy-in would cost after the index's rise since the NAV and the stated stress, as a multiple of the NAV. */
    private BigDecimal stressedCover(Doc fund) {
        SetStressMargin stress = log.product(funds.terms(fund).text("product")).stressMargin();
        long stressBps = stress.isOn() ? stress.upBps() : DEFAULT_STRESS_BPS;
        return fund.keys("legs").stream()
                .filter(log::isListed)
                .map(symbol -> fraction(
                        log.indexValueMicros(symbol), fund.at("legs").at(symbol).get("price_micros")))
                .reduce(BigDecimal.ONE, BigDecimal::max)
                .multiply(fraction(ONE + 100 * stressBps, ONE))
                .multiply(fraction(ONE + TWO_PERCENT + funds.terms(fund).micros("dealing_fee"), ONE));
    }

    private static BigDecimal fraction(long part, long whole) {
        return BigDecimal.valueOf(part).divide(BigDecimal.valueOf(whole), MathContext.DECIMAL128);
    }

    private long targetMicros(Doc loan) {
        return upToCent(times(minimumMicros(loan), ONE + TWO_PERCENT));
    }

    @Override
    Optional<String> dueWork(Doc loan) {
        if (!loan.is("state", "active")) {
            return Optional.empty();
        }
        long navS = fund(loan).map(fund -> fund.get("day") * DAY_S).orElse(commit.nowS());
        long coverMicros = legs.held(loan.pot(COLLATERAL));
        long dueS = Stream.of("recall_due_s", "call_due_s", "buy_in_s")
                .mapToLong(loan::get)
                .filter(timeS -> timeS != 0)
                .min()
                .orElse(navS);
        return when(loan.get("fee_day") < commit.nowS() / DAY_S, "the fee of day " + loan.get("fee_day"))
                .or(() -> when(loan.get("mark_micros") != priceMicros(loan), "a mark after " + loan.get("mark_micros")))
                .or(() -> when(dueS < navS, "its buy-in"))
                .or(() -> when(
                        coverMicros < minimumMicros(loan) && loan.get("call_due_s") == 0, "a call for collateral"));
    }
}
