package org.calx.finance.units.lending;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.claims.standing.Standing;
import org.calx.finance.fund.Fund;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;
import org.calx.finance.units.Security;
import org.calx.finance.units.lending.UnitLoanApi.UnitLoanState;
import org.calx.service.Problem;

/** The timed work on loans of units: marks, calls and buy-ins. */
public record LoanMarks(Books books) {
    /** With more lent units for each one in issue, a fund is too small for its NAV to value them. */
    private static final int MAX_LENT_PER_ISSUED = 4;

    /** Longer than a weekend with holidays. */
    private static final long MAX_WAIT_S = 10 * Books.DAY_S;

    /** Call it in each round, after the pools have paid and the funds have dealt. */
    public void advance() {
        List<UnitLoan> loans = unfrozen();
        Map<Long, Boolean> woundUp = new HashMap<>();
        List<UnitLoan> active = loans.stream().filter(UnitLoan::isActive).toList();
        active.forEach(loan -> woundUp.computeIfAbsent(loan.securityId, _ -> isWoundUp(loan)));
        List<UnitLoan> ending = new ArrayList<>();
        // One by one, since the same free units cannot end two loans.
        for (UnitLoan loan : active) {
            Optional<Long> cappedMicros = Valuation.cappedMicros(books, loan);
            if (cappedMicros.isPresent()) {
                // The borrower keeps its units, which it may just have created at the raised NAV.
                LoanSettlement settlement = new LoanSettlement(books, loan);
                settlement.payIncome();
                settlement.closeOut(cappedMicros.get(), 0);
                ending.add(loan);
            } else if (woundUp.get(loan.securityId) || mustEnd(loan) && !needsNav(loan)) {
                payInCash(loan, woundUp.get(loan.securityId));
                ending.add(loan);
            }
        }
        ending.forEach(loan -> new LoanSettlement(books, loan).finishCloseOut());
        loans.forEach(this::advance);
    }

    private void advance(UnitLoan loan) {
        LoanSettlement settlement = new LoanSettlement(books, loan);
        if (loan.isActive()) {
            settlement.payIncome();
            settlement.mark();
            if (isInDefault(loan.counterparty)) {
                new UnitLoans(books).recall(loan.counterparty, loan.id);
            }
            if (loan.buyInS == 0 && Standing.isClosingOut(books, loan.accountId)) {
                loan.buyInS = books.nowS;
            }
        }
        if (loan.isActive() || loan.isOwing()) {
            collect(settlement);
        } else if (loan.state == UnitLoanState.PENDING && !loan.isCollecting
                || loan.state == UnitLoanState.OFFERED && settlement.security().free(loan.accountId) == 0) {
            loan.moveTo(UnitLoanState.CANCELLED);
        }
    }

    private List<UnitLoan> unfrozen() {
        List<UnitLoan> loans = books.open(UnitLoan.class);
        loans.forEach(loan -> loan.setFrozen(books.isFrozen(loan), books.nowS));
        return loans.stream().filter(loan -> loan.frozenSinceS == 0).toList();
    }

    /** Takes what is missing from the borrower's free cash, and calls for it if that is too little. */
    private void collect(LoanSettlement settlement) {
        UnitLoan loan = settlement.loan();
        settlement.endMetCall();
        long micros = settlement.shortfallMicros();
        if (micros == 0 || loan.isCollecting) {
            return;
        }
        loan.isCollecting = Standing.collect(books, Purpose.UNIT_COLLATERAL, loan, micros);
        if (!loan.isCollecting || books.cash.collectableMicros(loan.accountId, Purpose.UNIT_COLLATERAL) < micros) {
            call(settlement);
        }
    }

    /** Starts the time for what is still missing, unless it runs already. */
    void call(LoanSettlement settlement) {
        UnitLoan loan = settlement.loan();
        long micros = settlement.shortfallMicros();
        if (loan.callDueS == 0 && micros > 0) {
            loan.callDueS = books.nowS + LoanSettlement.CALL_S;
            settlement.send(
                    loan.accountId,
                    settlement.notice("cash_due").due(new org.calx.support.Money(micros), loan.callDueS));
        }
    }

    private boolean isInDefault(int accountId) {
        return Standing.isDeclared(books, accountId) || Standing.isInDefault(books, accountId);
    }

    private boolean mustEnd(UnitLoan loan) {
        new LoanSettlement(books, loan).endMetCall();
        return loan.isDue(books.nowS) || isInDefault(loan.accountId);
    }

    private boolean needsNav(UnitLoan loan) {
        return Valuation.of(books, loan).fund().isPresent()
                && new LoanSettlement(books, loan).returnableUnits() < loan.units;
    }

    private boolean isWoundUp(UnitLoan loan) {
        Security security = books.get(Security.class, loan.securityId);
        Valuation value = Valuation.of(books, loan);
        return security.retired
                || value.fund().isPresent() && value.priceMicros() == 0
                || new UnitLoans(books).lentUnits(security.id) > MAX_LENT_PER_ISSUED * security.issued;
    }

    private LoanSettlement takeBackUnits(UnitLoan loan) {
        LoanSettlement settlement = new LoanSettlement(books, loan);
        settlement.payIncome();
        settlement.deliver(settlement.returnableUnits());
        return settlement;
    }

    /** A wind-up is not the borrower's fault, so it pays no costs then. */
    private void payInCash(UnitLoan loan, boolean isWoundUp) {
        LoanSettlement settlement = takeBackUnits(loan);
        Valuation value = Valuation.of(books, loan);
        settlement.closeOut(
                value.priceMicros(), isWoundUp ? 0 : Money.times(loan.units * value.priceMicros(), value.costShare()));
    }

    /**
     * Buys in a fund's due loans. Call it when the fund has a new NAV and has yet to deal its orders.
     *
     * @param buyMicros the price of a new unit, with the dealing fee
     */
    public void buyIn(Fund fund, long buyMicros) {
        List<UnitLoan> due = unfrozen().stream()
                .filter(loan ->
                        loan.isActive() && loan.securityId == fund.securityId && fund.navMicros > 0 && mustEnd(loan))
                .filter(loan -> fund.day > loan.knownDay
                        && Valuation.cappedMicros(books, loan).isEmpty())
                .toList();
        for (UnitLoan loan : due) {
            LoanSettlement settlement = takeBackUnits(loan);
            Valuation value = Valuation.of(books, loan);
            long roomMicros = value.fund().orElseThrow().maxAssetsMicros()
                    - fund.navMicros * settlement.security().issued
                    - fund.orders.stream()
                            .mapToLong(order -> order.cash().micros())
                            .sum();
            long units = books.cash.isActive(fund.accountId) && !isInDefault(loan.counterparty)
                    ? Math.clamp(Math.min(roomMicros, loan.collateral.micros()) / buyMicros, 0, loan.units)
                    : 0;
            if (units > 0) {
                settlement.buy(fund, units, buyMicros);
            }
            // Cash earns no costs, or a lender would gain by filling the fund and then recalling.
            settlement.closeOut(fund.navMicros, Money.times(units * fund.navMicros, value.costShare()));
        }
        due.forEach(loan -> new LoanSettlement(books, loan).finishCloseOut());
    }

    /** The buy-ins that have long waited for a NAV. */
    public List<Problem> problems() {
        return books.open(UnitLoan.class).stream()
                .filter(loan -> loan.isActive() && loan.isDue(books.nowS - MAX_WAIT_S))
                .map(loan -> new Problem(
                        Problem.Kind.DECISION_NEEDED,
                        "unit loan %d cannot be bought in until %s has a NAV, which needs firm settlement prices: calx venue price list"
                                .formatted(loan.id, books.get(Security.class, loan.securityId).symbol)))
                .toList();
    }
}
