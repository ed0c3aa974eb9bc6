package org.calx.finance.credit;

import java.math.BigDecimal;
import java.util.List;
import org.calx.annotation.Internal;
import org.calx.finance.api.Common.ActWith;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.claims.standing.ClaimsApi.DefaultStage;
import org.calx.finance.claims.standing.DefaultCase;
import org.calx.finance.claims.standing.Standing;
import org.calx.finance.money.FinanceEntryType;
import org.calx.finance.state.Books;
import org.calx.finance.state.Cash;
import org.calx.finance.state.Money;
import org.calx.finance.state.Pot;
import org.calx.model.Currency;

/** Sells as many of a defaulter's titles as its debt needs, in an ascending auction whose bids are held in full. */
public record Foreclosure(Books books) {
    /** A bid keeps the auction open this long, so that the others can answer. */
    private static final long EXTENSION_S = 3_600;

    /** Makes everything due, and auctions titles for what the loan's own cash leaves unpaid. */
    void begin(Facility loan) {
        loan.declareDefault();
        new Servicing(books).accelerate(loan);
        offer(loan, 0);
    }

    /** Starts a round with as many titles as the debt needs at the minimum bid. */
    private void offer(Facility loan, int unsoldRounds) {
        long debtMicros = loan.isEstateSale ? Money.micros(loan.terms.commitment()) : loan.owedMicros();
        Lot lot = pledged(loan, debtMicros).covering(debtMicros, unsoldRounds);
        long micros = Math.ceilDiv(lot.minimumMicros(unsoldRounds), Money.CENT_MICROS) * Money.CENT_MICROS;
        loan.lot = lot;
        loan.unsoldRounds = unsoldRounds;
        loan.minBidMicros = Math.clamp(micros, Currency.MICROS, Money.MAX_MICROS);
        loan.auctionEndsS = books.nowS + books.settings.auctionDays() * Books.DAY_S;
    }

    private Lot pledged(Facility loan, long debtMicros) {
        return Lot.of(books, loan, new Titles(books).pledgedTo(loan), debtMicros);
    }

    /** Holds a bid. The borrower repays instead of bidding. */
    public long bid(int bidder, ActWith request) {
        Facility loan = books.get(Facility.class, request.id());
        long micros = Money.wholeCents("amount", request.amount());
        Books.require(loan.isAtAuction() && books.nowS < loan.auctionEndsS, "its collateral is not for sale");
        Books.require(bidder != loan.accountId, "the borrower cannot bid, but may still repay");
        Books.require(
                micros >= loan.nextBidMicros(), "the lowest possible bid is " + Money.decimal(loan.nextBidMicros()));
        books.cash.request(Purpose.BID, loan.id, bidder, micros, lotValueMicros(loan));
        return loan.id;
    }

    /** A bid carries this, because the next round may have begun with another lot by the time that its cash is held. */
    private static long lotValueMicros(Facility loan) {
        return loan.lot == null ? 0 : loan.lot.valueMicros();
    }

    /** A higher bid releases the one before. */
    public void onBid(Cash.Held held) {
        Facility loan = books.get(Facility.class, held.documentId());
        if (loan.isAtAuction()
                && held.units() == lotValueMicros(loan)
                && held.pot().micros() >= loan.nextBidMicros()) {
            books.postReturn(loan, loan.bid, loan.bidder);
            loan.bidder = held.accountId();
            books.postDeposit(loan, held, loan.bid);
            loan.auctionEndsS = Math.max(loan.auctionEndsS, books.nowS + EXTENSION_S);
        }
    }

    /** Ends an auction whose time is up. Without a bid it starts again at half the price. */
    void advance(Facility loan) {
        if (books.nowS < loan.auctionEndsS || loan.isCollateralSold) {
            return;
        }
        if (loan.bid.micros() == 0) {
            offer(loan, loan.unsoldRounds + 1);
            return;
        }
        sell(loan);
    }

    /** Sells the lot node by node until the debt is paid. The bidder gets the rest of its bid back. */
    private void sell(Facility loan) {
        // An auction that an earlier release began has no lot, and is for all titles.
        Lot lot = loan.lot == null ? pledged(loan, loan.owedMicros()) : loan.lot;
        long neededMicros = neededMicros(loan);
        if (neededMicros <= 0) {
            // The cash is about to pay the debt, which returns the bid.
            return;
        }
        int count = 0;
        while (count < lot.items().size() && lot.priceMicros(count, loan.bid.micros()) < neededMicros) {
            count++;
        }
        List<Title> sold = lot.titles(books).subList(0, count);
        sold.forEach(title -> title.transfer(loan.bidder, "auction of loan " + loan.id));
        long priceMicros = count == 0 ? 0 : lot.priceMicros(count, loan.bid.micros());
        books.post(FinanceEntryType.LOAN_PAYMENT, loan, entry -> {
            new Servicing(books).payDue(entry.upTo(priceMicros), loan, loan.bid);
            entry.payAll(Purpose.BID, loan.bid, loan.accountId);
        });
        books.postReturn(loan, loan.bid, loan.bidder);
        if (loan.owedMicros() > 0 && !new Titles(books).pledgedTo(loan).isEmpty()) {
            loan.gpus -= sold.stream().mapToInt(Title::gpus).sum();
            renewLien(loan);
            offer(loan, 0);
        } else {
            endSale(loan);
        }
    }

    /** In a declared default the cash that waits for the creditors counts first. */
    private long neededMicros(Facility loan) {
        long debtMicros = loan.isEstateSale ? Money.MAX_MICROS : loan.owedMicros();
        return DefaultCase.of(books, loan.accountId)
                .filter(open -> open.stage == DefaultStage.DECLARED && !loan.isDischarged)
                .map(open -> open.unpaidMicros() - books.cash.collectableMicros(loan.accountId, Purpose.ESTATE))
                .map(lackingMicros -> Math.min(debtMicros, lackingMicros))
                .orElse(debtMicros);
    }

    /** The ledger's lien names its GPUs, so titles that stay pledged get a new one. */
    private void renewLien(Facility loan) {
        new Liens(books).release(loan.lienId);
        loan.lienId = null;
    }

    private void endSale(Facility loan) {
        loan.isCollateralSold = loan.hasCrossDefault
                && !loan.isDischarged
                && loan.owedMicros() > 0
                && Standing.isDeclared(books, loan.accountId);
        if (loan.isCollateralSold) {
            renewLien(loan);
        } else {
            writeOff(loan);
        }
    }

    private void writeOff(Facility loan) {
        loan.term.writeOff();
        loan.line.writeOff();
        new Servicing(books).close(loan, LoanState.FORECLOSED);
    }

    /**
     * Makes a declared defaulter's loan due, if it does not stand.
     *
     * @param isFinishing whether an auction's best bid wins now
     */
    public void closeOut(Facility loan, boolean isFinishing) {
        if (loan.state == LoanState.REQUESTED) {
            new Servicing(books).close(loan, LoanState.CANCELLED);
        } else if (fallsDue(loan, Standing.isClosingOut(books, loan.accountId))) {
            new Servicing(books).bill(loan);
            begin(loan);
        } else if (isFinishing && loan.bid.micros() > 0) {
            sell(loan);
        }
    }

    /** Whether a declared default makes a loan due: in a close-out, if its terms say so, or if it breaches a covenant. */
    @Internal
    public boolean fallsDue(Facility loan, boolean isClosingOut) {
        return loan.state == LoanState.ACTIVE
                && loan.hasCrossDefault
                && !loan.securesContract()
                && (isClosingOut || !loan.mayStand || loan.checks.stream().anyMatch(Facility.Check::isBreached));
    }

    /** What would be left to pay if a loan fell due. */
    @Internal
    public static long calledMicros(Facility loan) {
        return Math.max(0, loan.owedMicros() - loan.keptMicros());
    }

    /** Says what making a loan due would sell at most. */
    @Internal
    public String describeCall(Facility loan) {
        long debtMicros = calledMicros(loan);
        Lot lot = pledged(loan, debtMicros).covering(debtMicros, 0);
        return "make loan %d due, and for its %s auction up to %d of its %d GPUs, at a minimum bid of %s"
                .formatted(
                        loan.id,
                        Money.decimal(debtMicros),
                        lot.titles(books).stream().mapToInt(Title::gpus).sum(),
                        loan.gpus,
                        Money.estimate((double) lot.minimumMicros(0) / Currency.MICROS));
    }

    /** What the minimum bid for all its titles would leave unpaid if a loan fell due. */
    @Internal
    public long uncoveredMicros(Facility loan) {
        long debtMicros = calledMicros(loan);
        return Math.max(0, debtMicros - pledged(loan, debtMicros).minimumMicros(0));
    }

    /** What an account's free titles should raise: half their value, or nothing once a round for some of them has had no bid. */
    @Internal
    public long saleableMicros(int accountId) {
        List<Facility> sales = books.owned(Facility.class, accountId).stream()
                .filter(sale -> sale.isEstateSale && sale.isOpen())
                .toList();
        if (sales.stream().anyMatch(sale -> sale.unsoldRounds > 0)) {
            return 0;
        }
        return sales.stream().mapToLong(sale -> sale.minBidMicros).sum()
                + freeTitles(accountId).stream()
                        .mapToLong(title -> Lot.of(books, estateSale(title), List.of(title), 0)
                                .minimumMicros(0))
                        .sum();
    }

    /** Auctions a declared defaulter's free titles to one model, as many as should raise an amount at half their value. */
    public void sellFreeTitles(int accountId, long micros) {
        List<Title> free = freeTitles(accountId);
        if (free.isEmpty()) {
            return;
        }
        Title first = free.getFirst();
        Facility sale = books.add(estateSale(first), accountId);
        long wantedMicros = Math.clamp(micros, Currency.MICROS, Money.MAX_MICROS);
        List<Title> alike =
                free.stream().filter(title -> title.model.equals(first.model)).toList();
        for (Title title : Lot.of(books, sale, alike, wantedMicros)
                .covering(wantedMicros, 0)
                .titles(books)) {
            title.loanId = sale.id;
            sale.gpus += title.gpus();
        }
        sale.terms = ContractPledges.terms(first.model, sale.gpus, Money.decimal(wantedMicros));
        begin(sale);
    }

    private List<Title> freeTitles(int accountId) {
        return books.owned(Title.class, accountId).stream()
                .filter(title -> title.loanId == 0 && !books.isFrozen(title))
                .toList();
    }

    /** A loan that lends nothing, by whose terms free titles like this one are valued and sold. */
    private Facility estateSale(Title title) {
        Facility sale = new Facility();
        sale.accountId = title.accountId;
        sale.isEstateSale = true;
        sale.hasCrossDefault = true;
        sale.fundedS = books.nowS;
        sale.accruedToS = books.nowS;
        sale.terms = ContractPledges.terms(title.model, title.gpus(), BigDecimal.ONE);
        new Valuation(books, sale).nameTradedProducts();
        return sale;
    }

    /** Pays what is due from a declared defaulter's cash. */
    public void payDividend(Facility loan, Pot pot) {
        payDividend(loan, pot, pot.micros());
    }

    /** Pays what is due from a declared defaulter's cash, up to an amount. */
    public void payDividend(Facility loan, Pot pot, long maxMicros) {
        books.post(FinanceEntryType.LOAN_PAYMENT, loan, entry -> new Servicing(books)
                .payDue(entry.upTo(maxMicros), loan, pot));
        new Servicing(books).closeIfPaid(loan);
    }

    /** Ends a loan's claim on a borrower whose declared default has ended. An auction without a bid goes on for the lender. */
    public void discharge(Facility loan) {
        if (loan.isEstateSale) {
            new Servicing(books).close(loan, LoanState.CANCELLED);
        } else if (loan.isCollateralSold) {
            writeOff(loan);
        } else {
            loan.isDischarged = loan.isAtAuction();
        }
    }
}
