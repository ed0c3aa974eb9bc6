package org.calx.finance.credit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.FinanceErrors;
import org.calx.finance.api.Lending.Covenant;
import org.calx.finance.api.Lending.LoanState;
import org.calx.finance.api.Lending.Ratio;
import org.calx.finance.deal.Fleet;
import org.calx.finance.deal.RentCurve;
import org.calx.finance.delivery.Receivable;
import org.calx.finance.internal.standing.Commitments;
import org.calx.finance.state.Books;
import org.calx.finance.state.Market;
import org.calx.finance.state.Money;
import org.calx.service.internal.facts.EstateFacts.BookedHours;

/** What ranks before a loan on its GPUs, and so leaves their value: sold rent, and hours that are promised below the market's price. */
record PriorClaims(Books books, Facility loan) {
    private static final double HOUR_S = 3_600;

    long micros() {
        List<Title> titles = new Titles(books).pledgedTo(loan);
        long soldMicros = books.open(Receivable.class).stream()
                .filter(sale -> sale.state == DealState.ACTIVE && (sale.followsGpus || loan.hasCrossDefault))
                .mapToLong(sale -> sale.microsOn(titles))
                .sum();
        return soldMicros + (loan.hasCrossDefault ? underpricedMicros(titles) : 0);
    }

    /** What booked hours earn less than the income value assumes. */
    private long underpricedMicros(List<Title> titles) {
        Set<String> uuids =
                titles.stream().flatMap(title -> title.uuids.stream()).collect(Collectors.toSet());
        Optional<RentCurve> curve = Market.ofModel(books, loan.model()).flatMap(Market::curve);
        long micros = 0;
        for (BookedHours hours : Commitments.of(books, loan.accountId).hours()) {
            long gpus = hours.uuids().stream().filter(uuids::contains).count();
            if (gpus > 0 && curve.isPresent()) {
                double price = IntStream.rangeClosed(month(hours.startS()), month(hours.endS()))
                        .mapToDouble(curve.get()::inMonth)
                        .average()
                        .orElseThrow();
                long assumedMicros =
                        Money.micros(Money.estimate(books.settings.soldShare() * price * hours.gpuS() / HOUR_S));
                micros += Money.share(
                        Math.max(0, assumedMicros - hours.rentMicros()),
                        gpus,
                        hours.uuids().size());
            }
        }
        return micros;
    }

    private int month(long timeS) {
        return 1 + (int) (Math.max(0, timeS - books.nowS) / HOUR_S / Fleet.MONTH_HOURS);
    }

    private Optional<Long> valueMicros() {
        return new Covenants(books, loan).collateralValue().map(value -> Money.micros(Money.estimate(value)));
    }

    /** Rejects a debt above the collateral's value. GPUs that cannot be valued must be free of sold rent. */
    void requireCover(long debtMicros) {
        if (loan.hasCrossDefault) {
            long valueMicros = valueMicros().orElseGet(() -> micros() == 0 ? debtMicros : 0);
            if (debtMicros > valueMicros) {
                throw FinanceErrors.NOT_COVERED.because(
                        "the GPUs are worth %s after prior claims of %s, and cannot secure %s; ask for less, or pledge more"
                                .formatted(
                                        Money.decimal(valueMicros),
                                        Money.decimal(micros()),
                                        Money.decimal(debtMicros)));
            }
        }
    }

    /** The loan must stay covered, and within its loan-to-value covenants. A request is tested again when it is funded and drawn. */
    Optional<String> objectionTo(Receivable sale) {
        long soldMicros = sale.microsOn(new Titles(books).pledgedTo(loan));
        if (soldMicros == 0 || loan.state == LoanState.REQUESTED) {
            return Optional.empty();
        }
        BigDecimal limit = loan.terms.covenants().stream()
                .filter(covenant -> covenant.ratio() == Ratio.LTV)
                .map(Covenant::limit)
                .reduce(BigDecimal.ONE, BigDecimal::min);
        long leftMicros = Math.max(0, valueMicros().orElse(0L) - soldMicros);
        return Optional.of("its GPUs secure %s of loan %d, and would be worth only %s; sell less, or repay first"
                        .formatted(Money.decimal(loan.securedMicros()), loan.id, Money.decimal(leftMicros)))
                .filter(_ -> Money.times(leftMicros, limit) < loan.securedMicros());
    }
}
