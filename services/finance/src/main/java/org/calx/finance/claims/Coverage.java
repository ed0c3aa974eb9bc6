package org.calx.finance.claims;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.finance.claims.standing.DefaultCase;
import org.calx.finance.credit.Facility;
import org.calx.finance.credit.Foreclosure;
import org.calx.finance.state.Books;
import org.calx.finance.state.Money;
import org.calx.model.Currency;
import org.calx.service.account.DefaultPreview;
import org.calx.service.account.DefaulterFunds;
import org.jspecify.annotations.NullMarked;

/** Decides whether a defaulter can pay what is overdue without a close-out of its other deals. */
@Internal
@NullMarked
public record Coverage(Books books, DefaultCase open) {
    /** What is overdue or missing as margin, beyond cash and the minimum bids for defaulted loans' collateral. Negative for a surplus. */
    long lackingMicros() {
        DefaulterFunds funds = new DefaulterFunds(books.venue, open.accountId);
        Currency currency = books.settings.currency();
        return new Creditors(books, open).unsecuredMicros()
                + funds.deficitMicros(currency)
                - funds.cashMicros(currency);
    }

    /**
     * Whether its free titles should raise what it lacks. They raise nothing in another currency.
     *
     * @param extraMicros a debt that the case does not list yet
     */
    boolean isCovered(long extraMicros) {
        DefaulterFunds funds = new DefaulterFunds(books.venue, open.accountId);
        return lackingMicros() + extraMicros <= new Foreclosure(books).saleableMicros(open.accountId)
                && Stream.of(Currency.values())
                        .allMatch(each -> each == books.settings.currency() || funds.deficitMicros(each) == 0);
    }

    /** Says what a declaration would make due and sell at today's prices, and changes nothing. */
    public static DefaultPreview preview(Books books, DefaultPreview.Query query) {
        DefaultCase draft = new DefaultCase();
        draft.accountId = query.accountId();
        Creditors creditors = new Creditors(books, draft);
        creditors.refresh();
        Coverage coverage = new Coverage(books, draft);
        Foreclosure foreclosure = new Foreclosure(books);
        List<Facility> called = creditors.loans().stream()
                .filter(loan -> foreclosure.fallsDue(loan, false))
                .toList();
        long costMicros = query.costMicros()
                + called.stream().mapToLong(foreclosure::uncoveredMicros).sum();
        boolean closesOut = !coverage.isCovered(costMicros);
        List<String> steps = new ArrayList<>();
        for (Facility loan : creditors.loans()) {
            if (foreclosure.fallsDue(loan, closesOut)) {
                steps.add(foreclosure.describeCall(loan));
            }
        }
        long lackingMicros = coverage.lackingMicros() + costMicros;
        if (lackingMicros > 0) {
            steps.add("auction unpledged nodes, and redeem fund units, until they have raised %s %s"
                    .formatted(Money.decimal(lackingMicros), books.settings.currency()));
        }
        long calledMicros = called.stream().mapToLong(Foreclosure::calledMicros).sum();
        return new DefaultPreview(closesOut, creditors.secondRankMicros() + calledMicros, steps);
    }
}
