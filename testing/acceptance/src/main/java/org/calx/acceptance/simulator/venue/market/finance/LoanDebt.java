package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.CENT;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.DAY_S;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.ONE;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.plusMonths;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.share;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.times;
import static org.calx.finance.money.FinanceEntryType.INSTALMENT;
import static org.calx.finance.money.FinanceEntryType.LOAN_DRAW;
import static org.calx.finance.money.FinanceEntryType.LOAN_INTEREST;
import static org.calx.finance.money.FinanceEntryType.LOAN_PAYMENT;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import org.calx.finance.money.FinanceEntryType;
import org.calx.view.PositionView;

/** What a borrower owes, and the order in which it is paid. A loan has two claims: the {@code term} loan and the hedge {@code line}. */
record LoanDebt(Commit commit, Doc loan) {
    private static final int YEAR_DAYS = 360;
    private static final int YEAR_MONTHS = 12;

    List<Doc> claims() {
        return List.of(loan.at("line"), loan.at("term"));
    }

    private long sum(String field) {
        return claims().stream().mapToLong(claim -> claim.get(field)).sum();
    }

    long principalMicros() {
        return sum("outstanding");
    }

    long dueMicros() {
        return sum("interest_due") + sum("principal_due");
    }

    long owedMicros() {
        return principalMicros() + sum("interest_due") + sum("accrued");
    }

    /** Includes the daily interest that is due but not charged yet. */
    long payoffMicros(long timeS) {
        long days = unchargedDays(timeS);
        return owedMicros()
                + dailyInterestMicros(loan.at("term"), "principal_due", days)
                + dailyInterestMicros(loan.at("line"), "outstanding", days)
                + running().stream()
                        .mapToLong(draw -> runningInterest(draw, draw.get("balance_micros"), timeS))
                        .sum();
    }

    long held(String pot) {
        return commit.legs.held(loan.pot(pot));
    }

    /** Returns the draws that have instalments left. */
    List<Doc> running() {
        return loan.list("draws").stream()
                .filter(draw -> draw.get("balance_micros") > 0)
                .toList();
    }

    boolean isLive() {
        return held("undrawn") > 0 || !running().isEmpty();
    }

    long instalmentMicros() {
        return running().stream()
                .mapToLong(draw -> draw.get("instalment_micros"))
                .sum();
    }

    /** Returns what the reserve lacks; negative for a surplus. */
    long reserveGapMicros() {
        return loan.get("terms/reserve_months") * instalmentMicros() - held("reserve");
    }

    static long dueS(Doc draw) {
        return plusMonths(draw.get("time_s"), draw.get("billed_months") + 1);
    }

    /** Adds a draw, which fills the reserve before it pays the borrower. */
    void draw(long micros, long timeS) {
        if (loan.list("draws").isEmpty()) {
            bill(timeS);
            loan.append("months");
        }
        schedule(loan.append("draws").set("time_s", timeS).set("principal_micros", micros), micros);
        loan.at("term").add("drawn", micros).add("outstanding", micros);
        long keptMicros = commit.legs.move(
                LOAN_DRAW,
                loan,
                "draw",
                loan.pot("undrawn"),
                Math.min(micros, reserveGapMicros()),
                loan.pot("reserve"));
        commit.legs.pay(LOAN_DRAW, loan, "draw", loan.pot("undrawn"), micros - keptMicros, loan.owner());
    }

    /** Makes a balance an annuity over the draw's remaining months. */
    private void schedule(Doc draw, long balanceMicros) {
        BigDecimal growth =
                monthlyRate().add(BigDecimal.ONE).pow((int) (loan.get("terms/months") - draw.get("billed_months")));
        BigDecimal factor =
                monthlyRate().multiply(growth).divide(growth.subtract(BigDecimal.ONE), MathContext.DECIMAL128);
        draw.set("balance_micros", balanceMicros).set("instalment_micros", toCents(balanceMicros, factor));
    }

    private BigDecimal monthlyRate() {
        return BigDecimal.valueOf(loan.micros("terms/rate"))
                .divide(BigDecimal.valueOf(YEAR_MONTHS * ONE), MathContext.DECIMAL128);
    }

    private static long toCents(long micros, BigDecimal factor) {
        return factor.multiply(BigDecimal.valueOf(micros))
                        .divide(BigDecimal.valueOf(CENT), 0, RoundingMode.HALF_EVEN)
                        .longValueExact()
                * CENT;
    }

    /** Charges daily interest and instalments up to a time. */
    void bill(long timeS) {
        long days = unchargedDays(timeS);
        loan.add("accrued_to_s", days * DAY_S);
        chargeDays(loan.at("term"), "principal_due", days);
        chargeDays(loan.at("line"), "outstanding", days);
        for (Doc draw : running()) {
            while (draw.get("balance_micros") > 0 && dueS(draw) <= timeS) {
                billInstalment(draw);
            }
        }
        while (loan.has("draws/0")
                && plusMonths(loan.get("draws/0/time_s"), loan.list("months").size()) <= timeS) {
            loan.append("months");
            claims().forEach(LoanDebt::billAccrued);
            callIn(loan.at("line"), -unfinancedLossMicros());
        }
        if (!isLive()) {
            makeAllDue();
        }
    }

    private long unchargedDays(long timeS) {
        return Math.max(0, timeS - loan.get("accrued_to_s")) / DAY_S;
    }

    private long dailyInterestMicros(Doc claim, String base, long days) {
        return share(times(claim.get(base), loan.micros("terms/rate")), days, YEAR_DAYS);
    }

    private void chargeDays(Doc claim, String base, long days) {
        claim.add("accrued", charge(LOAN_INTEREST, "daily_interest", dailyInterestMicros(claim, base, days)));
    }

    private void billInstalment(Doc draw) {
        long balance = draw.get("balance_micros");
        long interest = toCents(balance, monthlyRate());
        boolean isLast = draw.add("billed_months", 1).get("billed_months") == loan.get("terms/months");
        long principal = isLast ? balance : Math.min(balance, draw.get("instalment_micros") - interest);
        draw.add("balance_micros", -principal);
        loan.at("term").add("interest_due", charge(INSTALMENT, "interest", interest));
        loan.at("term").add("principal_due", charge(INSTALMENT, "principal", principal));
    }

    private long charge(FinanceEntryType type, String purpose, long micros) {
        return commit.legs.owe(type, loan, purpose, micros, loan.counterparty());
    }

    private long runningInterest(Doc draw, long principalMicros, long timeS) {
        long fromS = plusMonths(draw.get("time_s"), draw.get("billed_months"));
        return share(
                times(principalMicros, loan.micros("terms/rate")),
                Math.max(0, timeS - fromS),
                YEAR_MONTHS * (dueS(draw) - fromS));
    }

    /** Returns the open loss of the borrower's short futures, less what its hedge lines have financed. */
    long unfinancedLossMicros() {
        long gainMicros = commit.log.account(loan.owner()).positions().stream()
                .filter(position ->
                        position.lots() < 0 && position.instrument().spec.kind().isOutright())
                .filter(position -> position.instrument().product == commit.log.product(loan.text("terms/model")))
                .mapToLong(PositionView::sinceEntryMicros)
                .sum();
        long financedMicros = commit.documents
                .all("loan")
                .map(each -> commit.documents.copy(each.id()))
                .filter(each -> each.owner() == loan.owner() && each.is("state", "active"))
                .mapToLong(each -> each.get("line/outstanding") - each.get("line/principal_due"))
                .sum();
        return Math.max(0, -gainMicros) - financedMicros;
    }

    /** Pays arrears from incoming cash, then the hedge line, and then the latest draws with their interest. */
    void repayPart(long timeS) {
        payFrom("incoming");
        callIn(loan.at("line"), held("incoming"));
        payFrom("incoming");
        for (Doc draw : running().reversed()) {
            long balance = draw.get("balance_micros");
            long owed = balance + runningInterest(draw, balance, timeS);
            long principal = share(balance, Math.min(held("incoming"), owed), owed) / CENT * CENT;
            if (principal > 0) {
                long interest = Math.min(held("incoming") - principal, runningInterest(draw, principal, timeS));
                loan.at("term")
                        .add("principal_due", principal)
                        .add("interest_due", charge(LOAN_INTEREST, "running_interest", interest));
                schedule(draw, balance - principal);
                draw.part("reduced_micros").set(draw.get("billed_months"), balance - principal);
                payFrom("incoming");
            }
        }
    }

    /** Makes everything due, as at a default or a repayment in full. */
    void accelerate(long timeS) {
        for (Doc draw : running()) {
            loan.at("term")
                    .add(
                            "accrued",
                            charge(
                                    LOAN_INTEREST,
                                    "running_interest",
                                    runningInterest(draw, draw.get("balance_micros"), timeS)));
            draw.set("balance_micros", 0);
        }
        loan.setState("defaulted");
        makeAllDue();
        commit.legs.refund(loan, "undrawn", loan.counterparty());
        commit.legs.refund(loan, "hedge_line", loan.counterparty());
        payFrom("swept");
        payFrom("reserve");
    }

    private void makeAllDue() {
        claims().forEach(LoanDebt::billAccrued);
        claims().forEach(claim -> callIn(claim, claim.get("outstanding")));
    }

    private static void billAccrued(Doc claim) {
        claim.add("interest_due", claim.get("accrued")).set("accrued", 0);
    }

    private static void callIn(Doc claim, long micros) {
        claim.add("principal_due", Math.clamp(micros, 0, claim.get("outstanding") - claim.get("principal_due")));
    }

    void payFrom(String pot) {
        pay(loan.pot(pot), held(pot));
    }

    /** Pays interest, then the hedge line, then principal, and returns the micros paid. */
    long pay(ExpectedLegs.Pot from, long maxMicros) {
        long leftMicros = maxMicros;
        for (String name : List.of("line", "term")) {
            long paid = passOn(
                    name, "interest", from, Math.min(leftMicros, loan.at(name).get("interest_due")));
            loan.at(name).add("interest_due", -paid).add("interest_paid", paid);
            leftMicros -= paid;
        }
        for (String name : List.of("line", "term")) {
            long paid = passOn(
                    name,
                    "line".equals(name) ? "hedge_line" : "principal",
                    from,
                    Math.min(leftMicros, loan.at(name).get("principal_due")));
            loan.at(name).add("principal_due", -paid).add("outstanding", -paid).add("repaid", paid);
            leftMicros -= paid;
        }
        return maxMicros - leftMicros;
    }

    /** Sets a price that the lender owes against what is due, and returns it. */
    long setOff(long micros) {
        long leftMicros = micros;
        for (String name : List.of("line", "term")) {
            Doc claim = loan.at(name);
            long interest = commit.legs.setOff(loan, "interest", Math.min(leftMicros, claim.get("interest_due")));
            long principal = commit.legs.setOff(
                    loan,
                    "line".equals(name) ? "hedge_line" : "principal",
                    Math.min(leftMicros - interest, claim.get("principal_due")));
            claim.add("interest_due", -interest).add("interest_paid", interest);
            claim.add("principal_due", -principal)
                    .add("outstanding", -principal)
                    .add("repaid", principal);
            leftMicros -= interest + principal;
        }
        return micros;
    }

    private long passOn(String claim, String purpose, ExpectedLegs.Pot from, long micros) {
        if ("term".equals(claim) && loan.get("pool_id") != 0) {
            Doc pool = commit.documents.after("pool", loan.get("pool_id"));
            return commit.legs.move(LOAN_PAYMENT, loan, purpose, from, micros, pool.pot("collected"));
        }
        return "hedge_line".equals(purpose) && isLive()
                ? commit.legs.move(LOAN_PAYMENT, loan, purpose, from, micros, loan.pot(purpose))
                : commit.legs.pay(LOAN_PAYMENT, loan, purpose, from, micros, loan.counterparty());
    }
}
