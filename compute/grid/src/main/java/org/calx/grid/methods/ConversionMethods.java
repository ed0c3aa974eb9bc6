package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.grid.methods.Examples.PAGING;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.TRADE;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Hedging.BasisId;
import org.calx.grid.api.Hedging.BasisView;
import org.calx.grid.api.Hedging.ConversionId;
import org.calx.grid.api.Hedging.ConversionPage;
import org.calx.grid.api.Hedging.ConversionState;
import org.calx.grid.api.Hedging.ConversionSum;
import org.calx.grid.api.Hedging.ConversionView;
import org.calx.grid.api.Hedging.Convert;
import org.calx.grid.api.Hedging.PriceConversion;
import org.calx.grid.api.Hedging.QuoteBasis;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.market.ConversionViews;
import org.calx.grid.market.Conversions;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.BasisQuote;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;
import org.calx.service.method.NoParams;

/** The methods with which futures become leases. */
record ConversionMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final String FUTURE = "H100-26FEB27";
    private static final BigDecimal BASIS = new BigDecimal("0.10");
    private static final BasisView QUOTE =
            new BasisView(6, FUTURE, OrderSide.SELL, 16, BASIS, GradeClass.C, Optional.empty());
    private static final ConversionSum SUM = new ConversionSum(
            6,
            FUTURE,
            OrderSide.BUY,
            8,
            "north-1",
            "DE",
            GradeClass.A,
            false,
            NOW_S,
            NOW_S + 730 * Amounts.HOUR_S,
            new BigDecimal("3.25"),
            BASIS,
            new BigDecimal("3.35"),
            new BigDecimal("19564.00"),
            Optional.of(PRICE),
            Optional.of(new BigDecimal("4380.00")),
            Optional.of(new BigDecimal("2.60")),
            Optional.of(new BigDecimal("15184.00")));
    private static final ConversionView CONVERSION =
            new ConversionView(2, ConversionState.DONE, 17, Optional.empty(), SUM);

    void declare() {
        quotes();
        conversions();
    }

    private void quotes() {
        Grid grid = service.grid;
        methods.stored(
                command(
                                "quote_basis",
                                TRADE,
                                "Quotes a basis at which others can convert futures into a lease with the account. A quote to buy needs an allowance when it is taken.",
                                new QuoteBasis(
                                        REQUEST, FUTURE, OrderSide.SELL, 16, BASIS, GradeClass.C, Optional.empty()),
                                QUOTE)
                        .errors(WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> view(service.conversions.quote(caller.accountId(), request)));
        methods.stored(
                command("cancel_basis", TRADE, "Withdraws a basis quote.", new BasisId(6), QUOTE)
                        .errors(NOT_FOUND),
                (caller, request) -> {
                    BasisQuote quote = grid.quotes.owned(caller.accountId(), request.quoteId());
                    quote.isWithdrawn = true;
                    return view(quote);
                });
        methods.inMemory(
                list("get_basis_quotes", PUBLIC, "Lists the open basis quotes.", new NoParams(), QUOTE),
                (_, _) ->
                        grid.quotes.open().stream().map(ConversionMethods::view).toList());
        methods.inMemory(
                list("get_own_basis_quotes", READ, "Lists the account's open basis quotes.", new NoParams(), QUOTE),
                (caller, _) -> grid.quotes.open().stream()
                        .filter(quote -> quote.accountId == caller.accountId())
                        .map(ConversionMethods::view)
                        .toList());
    }

    private void conversions() {
        Conversions conversions = service.conversions;
        ConversionViews views = new ConversionViews(service.grid);
        methods.inMemory(
                list(
                        "get_convertible_futures",
                        READ,
                        "Lists the account's futures that can become leases.",
                        new NoParams(),
                        FUTURE),
                (caller, _) -> conversions.convertible(caller.accountId()));
        methods.stored(
                query(
                                "price_conversion",
                                READ,
                                "Returns what converting a futures position into a lease would come to.",
                                new PriceConversion(FUTURE, Optional.empty(), Optional.empty()),
                                new Quoted.ConversionSum(SUM, Quoted.EXAMPLE_PERCENT, Optional.empty()))
                        .errors(WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, request) -> {
                    ConversionSum planned = conversions.price(caller.accountId(), request);
                    return new Quoted.ConversionSum(
                            planned,
                            service.grid.commission.quoted(),
                            Purchase.of(planned).map(service.pricesFor(caller.accountId())::of));
                });
        methods.stored(
                command(
                                "convert",
                                TRADE,
                                "Closes futures at the index and leases at the index plus a basis, both or neither. The buyer's rent is held, which needs an allowance.",
                                new Convert(REQUEST, 6, 8),
                                CONVERSION)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> views.view(conversions.convert(caller.accountId(), request), caller.accountId()));
        methods.stored(
                query("get_conversion", READ, "Returns a conversion.", new ConversionId(2), CONVERSION)
                        .errors(NOT_FOUND),
                (caller, request) -> service.grid
                        .conversions
                        .find(request.conversionId())
                        .filter(found -> found.buyer == caller.accountId() || found.seller == caller.accountId())
                        .map(found -> views.view(found, caller.accountId()))
                        .orElseThrow(() -> NOT_FOUND.because("you have no conversion " + request.conversionId())));
        methods.stored(
                query(
                        "get_conversions",
                        READ,
                        "Lists the account's conversions, each with its sum.",
                        PAGING,
                        new ConversionPage(List.of(CONVERSION), Optional.empty())),
                (caller, paging) -> {
                    List<ConversionView> found = service.grid.conversions.ofParty(caller.accountId(), paging).stream()
                            .map(each -> views.view(each, caller.accountId()))
                            .toList();
                    return new ConversionPage(found, paging.after(found, ConversionView::conversionId));
                });
    }

    private static BasisView view(BasisQuote quote) {
        return new BasisView(
                quote.id,
                quote.symbol,
                quote.side,
                quote.isOpen() ? quote.lots : 0,
                Amounts.decimal(quote.basisMicros),
                quote.grade,
                Optional.ofNullable(quote.region));
    }
}
