package org.calx.finance.credit;

import java.util.List;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.deal.Loan;
import org.calx.finance.delivery.Deliveries;
import org.calx.finance.internal.Standing;
import org.calx.finance.pool.Pool;
import org.calx.finance.state.Books;
import org.calx.finance.state.Cash;
import org.calx.finance.state.Money;
import org.calx.finance.state.Pot;

/** Bills and collects loans. What is due is paid from swept revenue, then from the borrower's withdrawable cash, then from the reserve. */
public record Servicing(Books books) {
    private static final int YEAR_DAYS = 360;

    /** Does what is due for every loan. */
    public void advance() {
        for (Facility loan : books.unfrozen(Facility.class)) {
            new Titles(books).limitCertification(loan.accountId, loan.model());
            if (loan.state != LoanState.REQUESTED && !loan.collecting) {
                advance(loan);
            }
        }
    }

    private void advance(Facility loan) {
        if (loan.state == LoanState.ACTIVE) {
            if (books.nowS >= loan.drawsEndS()) {
                books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.undrawn, loan.counterparty);
            }
            if (Standing.isInDefault(books, loan.counterparty)) {
                // The cash is needed for the lender's own debt, before others pay it.
                books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.undrawn, loan.counterparty);
                books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.lineCash, loan.counterparty);
            }
            bill(loan);
            new Hedge(books, loan).drawLine();
        }
        apply(loan, loan.swept);
        long roomMicros = (loan.isTrapped() ? loan.owedMicros() : loan.instalmentMicros()) - loan.swept.micros();
        loan.sweepDueMicros = Math.clamp(roomMicros, 0, loan.sweepDueMicros);
        // A restricted or frozen account pays its debts, and nothing in advance.
        long advanceMicros =
                books.cash.isActive(loan.accountId) ? loan.sweepDueMicros + loan.reserveShortfallMicros() : 0;
        loan.collecting = !loan.isDischarged
                && books.cash.collect(Purpose.COLLECTION, loan.id, loan.accountId, loan.dueMicros() + advanceMicros);
        if (!loan.collecting) {
            conclude(loan);
        }
    }

    /** Takes what a collection has brought. */
    public void onCollection(Cash.Held held) {
        Facility loan = books.get(Facility.class, held.documentId());
        loan.collecting = false;
        if (loan.isOpen()) {
            apply(loan, held.pot());
            loan.reserve.add(held.pot().take(loan.reserveShortfallMicros()));
            loan.sweepDueMicros = Math.max(0, loan.sweepDueMicros - held.pot().micros());
            loan.swept.add(held.pot());
            conclude(loan);
        }
    }

    private void conclude(Facility loan) {
        apply(loan, loan.reserve);
        if (closeIfPaid(loan)) {
            return;
        }
        boolean isExcused = Standing.isExcused(books, loan.accountId);
        if (loan.state == LoanState.DEFAULTED) {
            if (!isExcused) {
                new Foreclosure(books).advance(loan);
            }
            return;
        }
        if (loan.dueMicros() == 0) {
            loan.arrearsSinceS = 0;
        } else if (loan.arrearsSinceS == 0) {
            loan.arrearsSinceS = books.nowS;
        }
        Covenants covenants = new Covenants(books, loan);
        covenants.retest();
        boolean isOverdue =
                loan.arrearsSinceS != 0 && books.nowS >= loan.arrearsSinceS + loan.terms.graceDays() * Books.DAY_S;
        if (!isExcused && (isOverdue || covenants.isInDefault())) {
            new Foreclosure(books).begin(loan);
        } else if (!loan.isTrapped()) {
            releaseSurplus(loan);
            books.cash.pay(
                    Purpose.RETURN,
                    "loan",
                    loan.id,
                    loan.swept.take(loan.swept.micros() - loan.instalmentMicros()),
                    loan.accountId);
        }
    }

    /** After a month whose tests pass without it, the borrower gets back what the reserve has above its size, such as the cash of a cure. */
    private void releaseSurplus(Facility loan) {
        if (loan.months.size() > Math.max(1, loan.reserveCheckedMonths) && loan.dueMicros() == 0) {
            loan.reserveCheckedMonths = loan.months.size();
            long surplusMicros = loan.reserve.micros() - loan.terms.reserveMonths() * loan.instalmentMicros();
            if (surplusMicros > 0 && new Covenants(books, loan).passWithout(surplusMicros)) {
                books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.reserve.take(surplusMicros), loan.accountId);
            }
        }
    }

    /** The loan's part of the borrower's new revenue is its share of the borrower's GPUs. @return that part */
    private long takeRevenue(Facility loan) {
        long totalMicros = Deliveries.revenueMicros(books, loan.accountId);
        if (totalMicros <= loan.revenueSeenMicros) {
            return 0;
        }
        long micros = new Titles(books).shareOf(loan, totalMicros - loan.revenueSeenMicros);
        loan.revenueSeenMicros = totalMicros;
        loan.sweepDueMicros += loan.isTrapped() ? micros : Money.times(micros, loan.terms.sweepShare());
        return micros;
    }

    /** Pledged rent is revenue too, so this sweeps only the part of it that {@link #takeRevenue} leaves. */
    private void sweepPledged(Facility loan, long micros) {
        if (micros > 0) {
            long shareMicros = new Titles(books).shareOf(loan, micros);
            loan.sweepDueMicros +=
                    micros - (loan.isTrapped() ? shareMicros : Money.times(shareMicros, loan.terms.sweepShare()));
        }
    }

    /** Brings an active loan's debt up to now. */
    public void bill(Facility loan) {
        if (loan.state != LoanState.ACTIVE) {
            return;
        }
        long pledgedMicros = new Pledges(books).takeRentMicros(loan);
        if (loan.draws.isEmpty()) {
            accrue(loan);
        } else {
            sweepPledged(loan, pledgedMicros);
            billMonths(loan);
        }
        if (!loan.isLive()) {
            makeAllDue(loan);
        }
    }

    /**
     * Bills the instalments that have fallen due, and tests the covenants after each month. The revenue of an outage is spread evenly over its
     * time, so that no month is tested without its part.
     */
    private void billMonths(Facility loan) {
        long revenueMicros = takeRevenue(loan);
        long sinceS = loan.accruedToS;
        accrue(loan);
        while (true) {
            long monthEndS = Books.plusMonths(loan.draws.getFirst().timeS, loan.months.size());
            for (Facility.Draw draw : loan.draws) {
                while (draw.balanceMicros > 0 && draw.dueS() <= Math.min(monthEndS, books.nowS)) {
                    bill(loan, draw);
                }
            }
            long laterMicros = monthEndS < books.nowS
                    ? Money.share(revenueMicros, books.nowS - monthEndS, books.nowS - Math.min(sinceS, monthEndS))
                    : 0;
            loan.months.getLast().revenueMicros += revenueMicros - laterMicros;
            if (monthEndS > books.nowS) {
                break;
            }
            revenueMicros = laterMicros;
            sinceS = monthEndS;
            loan.term.billAccrued();
            loan.line.billAccrued();
            new Hedge(books, loan).billLine();
            loan.months.add(new Facility.Month());
            new Covenants(books, loan).test();
        }
    }

    /** Starts servicing at the first draw. The borrower's revenue until then is not swept. */
    void openFirstMonth(Facility loan, long earlierRevenueMicros) {
        bill(loan);
        loan.months.add(new Facility.Month());
        loan.revenueSeenMicros = earlierRevenueMicros;
    }

    private static void bill(Facility loan, Facility.Draw draw) {
        Loan.Instalment instalment = loan.advance(draw);
        loan.term.bill(Money.micros(instalment.interest()), Money.micros(instalment.redemption()));
        loan.months.getLast().instalmentsMicros += Money.micros(instalment.payment());
    }

    /** Overdue principal and the hedge line bear the loan's rate for each whole day, until a default. */
    private void accrue(Facility loan) {
        long days = Math.max(0, books.nowS - loan.accruedToS) / Books.DAY_S;
        loan.accruedToS += days * Books.DAY_S;
        loan.term.accrue(Money.share(Money.times(loan.term.principalDue, loan.terms.rate()), days, YEAR_DAYS));
        loan.line.accrue(Money.share(Money.times(loan.line.outstanding, loan.terms.rate()), days, YEAR_DAYS));
    }

    /** What it takes to repay the loan now. */
    long payoffMicros(Facility loan) {
        bill(loan);
        return loan.owedMicros() + runningInterestMicros(loan);
    }

    /** The elapsed part of each draw's current month. */
    private long runningInterestMicros(Facility loan) {
        return loan.running()
                .mapToLong(draw -> runningInterestMicros(loan, draw, draw.balanceMicros))
                .sum();
    }

    /** The same for a part of one draw. */
    long runningInterestMicros(Facility loan, Facility.Draw draw, long principalMicros) {
        long fromS = Books.plusMonths(draw.timeS, draw.billedMonths);
        return Money.share(
                Money.times(principalMicros, loan.terms.rate()),
                Math.max(0, books.nowS - fromS),
                12 * (draw.dueS() - fromS));
    }

    /** Makes everything due, ends the lender's commitments, and applies all cash that is kept for the loan. */
    void accelerate(Facility loan) {
        loan.term.accrue(runningInterestMicros(loan));
        loan.endSchedules();
        makeAllDue(loan);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.undrawn, loan.counterparty);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.lineCash, loan.counterparty);
        apply(loan, loan.swept);
        apply(loan, loan.reserve);
        closeIfPaid(loan);
    }

    private static void makeAllDue(Facility loan) {
        for (Claim claim : List.of(loan.term, loan.line)) {
            claim.billAccrued();
            claim.callIn(claim.outstanding);
        }
    }

    /** Pays what is due out of a pot: interest first, then the hedge line, then the term loan. */
    void apply(Facility loan, Pot pot) {
        books.cash.pay(Purpose.INTEREST, loan.id, loan.line.takeInterest(pot), loan.counterparty);
        payCreditor(loan, Purpose.INTEREST, loan.term.takeInterest(pot));
        Pot repaidLine = loan.line.takePrincipal(pot);
        if (loan.isLive()) {
            loan.lineCash.add(repaidLine);
        }
        books.cash.pay(Purpose.HEDGE_LINE, loan.id, repaidLine, loan.counterparty);
        payCreditor(loan, Purpose.PRINCIPAL, loan.term.takePrincipal(pot));
    }

    private void payCreditor(Facility loan, Purpose purpose, Pot pot) {
        if (loan.poolId == 0) {
            books.cash.pay(purpose, loan.id, pot, loan.counterparty);
        } else if (pot.micros() > 0) {
            books.get(Pool.class, loan.poolId).collected.add(pot);
        }
    }

    /** Closes a loan that has nothing owed or undrawn. @return whether it did */
    boolean closeIfPaid(Facility loan) {
        boolean isPaid =
                loan.owedMicros() == 0 && loan.undrawn.micros() == 0 && !loan.securesContract() && !loan.isEstateSale;
        if (isPaid) {
            close(loan, loan.term.drawn + loan.line.drawn == 0 ? LoanState.CANCELLED : LoanState.REPAID);
        }
        return isPaid;
    }

    /** Frees the titles that are still pledged, and returns all cash. */
    void close(Facility loan, LoanState state) {
        loan.close(state);
        new Titles(books).pledgedTo(loan).forEach(title -> title.loanId = 0);
        new Liens(books).release(loan.lienId);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.lineCash, loan.counterparty);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.reserve, loan.accountId);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.swept, loan.accountId);
        books.cash.pay(Purpose.RETURN, "loan", loan.id, loan.bid, loan.bidder);
    }
}
