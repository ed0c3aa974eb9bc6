package org.calx.contracts.service;

import java.time.LocalDate;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.contracts.terms.Contract;
import org.calx.model.ClearingOrder.ListPayoff;
import org.calx.model.ClearingOrder.StagePayoffCode;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.PayoffCode;
import org.calx.model.PayoffTerms;
import org.calx.model.PerpetualTerms;
import org.calx.view.Listings;
import org.calx.view.ProductView;

/** The commands that list a contract on a venue for a period. */
public record PayoffListing(List<StagePayoffCode> parts, ListPayoff listing) {

    /**
     * Prepares them. The instrument is named like {@code H100.DIGITAL-31DEC26}, and a module that is staged already has no parts.
     *
     * @param lastDay the last day of observation and of trading
     * @param premiumMicros the reference price of a lot until there is a mark
     * @throws UserError if the venue lacks an index, or the period is impossible
     */
    public static PayoffListing of(
            Listings listings, Contract contract, LocalDate firstDay, LocalDate lastDay, long premiumMicros) {
        ProductView product = product(listings, contract.index());
        long days = lastDay.toEpochDay() - firstDay.toEpochDay() + 1;
        if (days < 1 || days > PayoffTerms.MAX_DAYS) {
            throw new UserError(
                    ExitCode.USAGE, "the period must have 1 to " + PayoffTerms.MAX_DAYS + " days, not " + days);
        }
        if (lastDay.toEpochDay() < product.market.businessDay() || lastDay.toEpochDay() > PerpetualTerms.NO_DAY) {
            throw new UserError(
                    ExitCode.USAGE,
                    "the period cannot end on " + lastDay + "; the business date is "
                            + LocalDate.ofEpochDay(product.market.businessDay()));
        }
        if (premiumMicros < 0 || premiumMicros > contract.terms().capMicros()) {
            throw new UserError(ExitCode.USAGE, "the premium must be from 0 to the cap");
        }
        String symbol = InstrumentNames.monthFuture(product.spec.code() + "." + contract.name(), lastDay);
        if (listings.bySymbol(symbol).isPresent()) {
            throw new UserError(ExitCode.CONFLICT, symbol + " is listed already");
        }
        int secondId = contract.hasSecondIndex()
                ? product(listings, contract.secondIndex()).spec.productId()
                : 0;
        InstrumentSpec spec = InstrumentSpec.payoff(
                0,
                symbol,
                product.spec.productId(),
                (int) firstDay.toEpochDay(),
                (int) lastDay.toEpochDay(),
                (int) lastDay.toEpochDay(),
                premiumMicros,
                contract.termsWith(secondId));
        boolean isStaged =
                listings.payoffCodes().find(contract.terms().module()).isPresent();
        return new PayoffListing(isStaged ? List.of() : PayoffCode.partsOf(contract.code()), new ListPayoff(spec));
    }

    private static ProductView product(Listings listings, String code) {
        return listings.productByCode(code)
                .orElseThrow(() -> new UserError(
                        ExitCode.NOT_FOUND,
                        (code.isEmpty() ? "the contract names no index" : "there is no index " + code)
                                + "; the venue has "
                                + listings.products().stream()
                                        .map(product -> product.spec.code())
                                        .toList()));
    }
}
